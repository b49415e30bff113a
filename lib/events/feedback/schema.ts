import { z } from 'zod'
import { prose } from '#lib/text'

const ratingError = 'Choose a number from 1 to 5.'

/** What a guest can do with the link of a thank-you email. */
export const feedbackBody = z.discriminatedUnion('action', [
  z.object({
    action: z.literal('rate'),
    value: z.coerce.number(ratingError).int(ratingError).min(1, ratingError).max(5, ratingError),
  }),
  z.object({ action: z.literal('comment'), comment: prose('The comment', 1000) }),
  z
    .object({ action: z.literal('subscribe') })
    .describe('Subscribes to future events. The link proves the email address, so no confirmation is needed.'),
])
export type Feedback = z.output<typeof feedbackBody>
