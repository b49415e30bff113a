import { z } from 'zod'
import { id, webAddress } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'
import { type WebhookFormat, type WebhookKind, webhookFormats, webhookKinds } from './view.ts'

/** The form that adds a webhook. It has a checkbox for each kind of message, whose field name is that kind. */
export const webhookBody = z
  .looseObject({
    url: webAddress,
    format: z.enum(webhookFormats, { error: tLater('Choose one from the list.') }).optional(),
  })
  .transform(({ url, format, ...boxes }) => ({
    url,
    format,
    kinds: webhookKinds.filter((kind) => boxes[kind] !== undefined),
  }))
  .refine(({ kinds }) => kinds.length > 0, { path: ['kinds'], error: tLater('Choose at least one.') })
export type WebhookInput = { url: string; kinds: WebhookKind[]; format?: WebhookFormat | undefined }

export const webhookChoice = z.object({ id })
