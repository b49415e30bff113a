import { z } from 'zod'
import { eventParams } from '#lib/events/schema-organizers'
import { operation } from '#lib/http/handler/operation'
import { placeBody } from './schema.ts'

const count = z.int().min(0)

export const readPlace = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/place',
  tag: 'organizing',
  summary: 'Returns the place of an event with directions, door code and photo.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      place: z.string().nullable(),
      revision: count,
      directions: z.string(),
      doorCode: z.string().nullable(),
      photo: z.strictObject({ url: z.string(), alt: z.string(), width: count, height: count }).nullable(),
    }),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const changePlace = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/place',
  tag: 'organizing',
  summary:
    'Replaces the directions and the door code of an event’s place, for all events there. The photo stays, unless you send a new `picture` (a PNG, JPEG or WebP file in base64) with its `alt`, or `removePhoto`. An edit of the event changes the place itself. Send the `place` and `revision` that you read, and a stale save is refused.',
  byToken: true,
  params: eventParams,
  body: placeBody,
  // Fits a 12 MB photo, which base64 makes a third larger.
  maxBytes: 17 * 1024 * 1024,
  examples: [{ directions: 'The blue door.', doorCode: '4711#' }],
  answers: { 200: z.null() },
  refusals: {
    403: ['organizers-only'],
    404: ['no-such-event'],
    409: ['no-place', 'edited-meanwhile'],
    413: ['picture-too-large'],
    422: ['not-a-picture'],
    429: ['too-many'],
  },
})
