import { z } from 'zod'
import { emailAddress, id, label, optional } from '#lib/text'

/** `came` is a boolean in JSON, and text in a form. */
export const checkInBody = z.object({
  personId: id,
  came: z.union([z.boolean(), z.stringbool()], 'Say whether the guest is here.'),
})

/** The check-in form. `id` is the event's id. */
export const checkInForm = checkInBody.extend({ id })

export const walkInBody = z.object({
  id: id.describe('An id made by the client, so that a retry adds no second guest.'),
  name: label('The name', 60),
  email: optional(emailAddress),
})
