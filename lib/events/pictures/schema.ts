import { z } from 'zod'
import { id, label } from '../../text.ts'

/** What has a cover picture. Events of a series start with that of the series. */
export type CoverOwner = { of: 'event' | 'series'; id: string }

export const altText = label('The description', 300).describe('What the picture shows, for people who can’t see it.')

/** The event that a new one copies. */
export const copiedFrom = z.object({ copyOf: id.optional().catch(undefined) })

/** A picture file from a program, in base64. */
export const pictureFile = z.string('The picture is missing.').meta({ contentEncoding: 'base64' }).optional()

/** A cover picture from a program. Without `picture`, the one that is there gets a new `alt`. */
export const coverBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('save'), picture: pictureFile, alt: altText }),
  z.object({ action: z.literal('remove') }),
])
export type CoverAction = z.output<typeof coverBody>

/** The same for one event, whose generated cover can also be shuffled. */
export const eventCoverBody = z.discriminatedUnion('action', [
  ...coverBody.options,
  z.object({ action: z.literal('shuffle') }),
])
