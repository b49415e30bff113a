import { z } from 'zod'
import { eventParams, seriesParams } from '#domains/events/schema'
import { operation } from '#lib/http/handler/api-operation'
import { coverBody, eventCoverBody } from './schema.ts'

const shared = {
  method: 'POST',
  tag: 'organizing',
  byToken: true,
  body: coverBody,
  examples: [
    {
      action: 'save',
      picture: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
      alt: 'People around a table',
    },
    { action: 'remove' },
  ],
  answers: { 200: z.null() },
} as const

const refusals = {
  403: ['organizers-only'],
  413: ['picture-too-large'],
  422: ['no-picture', 'not-a-picture'],
  429: ['too-many'],
} as const

export const changeEventCover = operation({
  ...shared,
  path: '/api/organize/events/{eventId}/cover',
  summary:
    'Saves or removes the cover picture of an event. `picture` is a PNG, JPEG or WebP file in base64, and `alt` says what it shows. Without `picture`, only `alt` changes. `GET /api/events/{slug}` returns its address. `shuffle` changes the generated cover, which an event without a picture shows.',
  body: eventCoverBody,
  examples: [...shared.examples, { action: 'shuffle' }],
  params: eventParams,
  refusals: { ...refusals, 404: ['no-such-event'] },
})

export const changeSeriesCover = operation({
  ...shared,
  path: '/api/series/{seriesId}/cover',
  summary:
    'Saves or removes the cover picture of a series and its upcoming events, except those whose own picture someone changed.',
  params: seriesParams,
  refusals: { ...refusals, 404: ['no-such-series'] },
})
