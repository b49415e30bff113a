import { z } from 'zod'
import { emailAddress, id } from '#lib/text/schemas'

export const mailChoice = z.object({ mailId: id })
export const addressChoice = z.object({ email: emailAddress })

export const mailPreview = z.strictObject({ subject: z.string(), text: z.string(), html: z.string() })
