import { z } from 'zod'
import { emailAddress, id } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'

export const mailChoice = z.object({ mailId: id })
export const addressChoice = z.object({ email: emailAddress })

export const mailPreview = z.strictObject({ subject: z.string(), text: z.string(), html: z.string() })

const notANumberOfEmails = { error: tLater('Enter a whole number, such as 100, or press No limit.') }

/** Plans are often written with a separator, as in 2,000. */
const numberOfEmails = z
  .string(notANumberOfEmails)
  .transform((text) => text.trim().replace(/[\s,.'’](?=\d{3}(?!\d))/g, ''))
  .pipe(z.string().regex(/^[1-9]\d{0,8}$/, notANumberOfEmails))
  .transform(Number)

/** The form for Emails a day. `eventId` is set if it was sent from the preview of that event's invitation. */
export const emailsPerDayForm = z.discriminatedUnion('intent', [
  z.object({ intent: z.literal('no-limit'), eventId: id.optional() }),
  z.object({ intent: z.literal('save').optional(), eventId: id.optional(), emailsPerDay: numberOfEmails }),
])
