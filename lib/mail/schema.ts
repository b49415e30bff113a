import { z } from 'zod'
import { emailAddress, id } from '#lib/text'

export const mailChoice = z.object({ mailId: id })
export const addressChoice = z.object({ email: emailAddress })

/** An email as the API returns it for a preview. */
export const mailPreview = z.strictObject({ subject: z.string(), text: z.string(), html: z.string() })
