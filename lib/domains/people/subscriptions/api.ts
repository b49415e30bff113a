import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'
import { subscriberActionBody, subscribersQuery } from './schema.ts'
import { subscriptionSources } from './view.ts'

const count = z.int().min(0)
const time = z.iso.datetime()

export const listSubscribers = operation({
  method: 'GET',
  path: '/api/organize/subscribers',
  tag: 'organizing',
  summary:
    'Lists subscribers with their proof of consent, page by page. `q` is a part of the email address or name, and `show` chooses current or ended subscriptions.',
  byToken: true,
  query: subscribersQuery,
  answers: {
    200: z.strictObject({
      subscribers: z.array(
        z.strictObject({
          id: z.uuid(),
          email: z.string(),
          source: z.enum(subscriptionSources),
          importedFrom: z.string().nullable(),
          name: z.string().nullable(),
          askedAt: time,
          confirmedAt: time,
          confirmedFrom: z.string().nullable(),
          endedAt: time.nullable(),
          undeliverable: z.boolean(),
          pausedByBlock: z.boolean(),
        }),
      ),
      page: count,
      pages: count,
      found: count,
      counts: z.strictObject({ subscribed: count, ended: count }),
      unconfirmed: count,
    }),
  },
  refusals: { 403: ['organizers-only'] },
})

export const changeSubscribers = operation({
  method: 'POST',
  path: '/api/organize/subscribers',
  tag: 'organizing',
  summary:
    'Removes a subscriber, with the record that they agreed. On a site for members only, it only ends the subscription, and they stay a member.',
  byToken: true,
  body: subscriberActionBody,
  examples: [{ action: 'remove', id: '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11' }],
  answers: { 200: z.null() },
  refusals: { 403: ['organizers-only'], 429: ['too-many'] },
})
