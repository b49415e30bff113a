import { z } from 'zod'
import { id, label } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'

/** The event or series that a cover picture belongs to. A series' events start with its cover. */
export type CoverOwner = { of: 'event' | 'series'; id: string }

export const altText = label(tField('The description'), 300).describe(
  'What the picture shows, for people who can’t see it.',
)

/** The id of the event that a new event is copied from. An invalid id is ignored. */
export const copiedFrom = z.object({ copyOf: id.optional().catch(undefined) })

export const pictureFile = z
  .string({ error: tLater('The picture is missing.') })
  .meta({ contentEncoding: 'base64' })
  .optional()

/** An API request to save or remove a cover. Without `picture`, only the alt text changes. */
export const coverBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('save'), picture: pictureFile, alt: altText }),
  z.object({ action: z.literal('remove') }),
])
export type CoverAction = z.output<typeof coverBody>

export const eventCoverBody = z.discriminatedUnion('action', [
  ...coverBody.options,
  z.object({ action: z.literal('shuffle') }),
])
