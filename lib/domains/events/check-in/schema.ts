import { z } from 'zod'
import { emailAddress, id, label, optional } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'
import { maxWalkInNameLength } from './view.ts'

/** `came` is a boolean in JSON, and text in a form. */
export const checkInBody = z.object({
  personId: id,
  came: z.union([z.boolean(), z.stringbool()], { error: tLater('Say whether the guest is here.') }),
  plusOnesHere: z
    .int()
    .min(0)
    .optional()
    .describe(
      'How many of the guest’s plus-ones came. Without it, a check-in counts all, and a repeat keeps the number.',
    ),
})

/** The check-in form. `id` is the event's id. */
export const checkInForm = checkInBody.omit({ plusOnesHere: true }).extend({ id })

export const walkInBody = z.object({
  id: id.describe('An id made by the client, so that a retry adds no second guest.'),
  name: label(tField('The name'), maxWalkInNameLength),
  email: optional(emailAddress),
})
