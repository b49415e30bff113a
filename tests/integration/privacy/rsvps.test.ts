import { expect, it } from 'vitest'
import { removeGuest } from '#domains/events/guests/commands'
import { queueWebhookDeliveries } from '#domains/organize/commands-webhooks'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import type { Tasks } from '#lib/jobs/queue'
import { aLife } from '#tests/integration/support/life'
import { valued } from '#tests/support/community/factories'

it('downloads every column of an RSVP, and why an organizer canceled it', async () => {
  const { olga, ana, event } = await aLife()
  valued(await removeGuest(olga, event.id, ana.id, 'Members only'))
  // After a forwarded invitation, `participantId` would identify someone else on the board.
  const omit = { personId: true, eventId: true, participantId: true } as const
  const rsvps = await db().rsvp.findMany({ where: { personId: ana.id }, omit })
  const data = valued(await getOwnData(ana))
  expect(data.eventsYouAnswered).toMatchObject(rsvps)
  expect(data.mailsToYou).toContainEqual(expect.objectContaining({ reason: 'Members only' }))
})

it('tells webhooks about the seat that a deleted account gives up', async () => {
  const { ana, bo } = await aLife()
  const { id } = await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })
  await db().webhook.create({ data: { id: newId(), url: 'https://example.org', kinds: ['rsvp.changed'] } })
  valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
  // Only these jobs, so that nothing is sent.
  const jobs = await db().$queryRaw<{ payload: Tasks['tell-webhooks'] }[]>`
    SELECT payload FROM graphile_worker._private_jobs WHERE payload ->> 'kind' = 'rsvp.changed' ORDER BY id`
  for (const { payload } of jobs) await queueWebhookDeliveries(payload)
  const messages = await db().webhookDelivery.findMany({ orderBy: { createdAt: 'asc' } })
  expect(messages.map(({ body }) => JSON.parse(body).data.rsvp)).toMatchObject([
    { id, personId: ana.id, status: 'cancelled' },
    { personId: bo.id, status: 'going' },
  ])
})
