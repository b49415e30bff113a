import { z } from 'zod'
import { checkbox, emailAddress, id } from '#lib/text/schemas'

/** Deleting one's own account: the typed address, and whether to delete the text of topics and notes too. */
export const forgetMeBody = z.object({ email: emailAddress, words: checkbox })

/** Deleting a person at their request: their id, and their typed address as a safeguard against a mix-up. */
export const forgetPersonBody = z.object({ personId: id, email: emailAddress, words: checkbox })
