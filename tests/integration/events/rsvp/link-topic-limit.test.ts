import { expect, it } from 'vitest'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aTopic, run } from '#tests/integration/support/board'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, day, fromNow, hour, linkOf, valued } from '#tests/support/community/factories'

/** Ana's RSVP link, after she has proposed this many topics on the board. */
async function aLink({ topics = 1, anonymous = false, chathamHouse = false }) {
  const [event, ana] = [await anEvent({ chathamHouse }), await aMember('Ana')]
  const claim = { sessionId: ana.sessionId, guest: null }
  valued(await rsvpAsMember(ana, event.id))
  await aTopic(claim, event.id)
  for (let count = 1; count < topics; count += 1)
    accepted(await run(claim, event.id, { type: 'propose', title: `Topic ${count}`, ...(anonymous && { anonymous }) }))

  const { id } = await db().rsvp.findFirstOrThrow({ where: { eventId: event.id } })
  const link = linkOf(event, id, ana.email)
  const press = async (input: Parameters<typeof actByRsvpLink>[2], actor: Actor = visitor) =>
    codeOf(await actByRsvpLink(actor, link, input, 'a test'))
  return { event, ana, claim, press }
}

const propose = { action: 'change', topic: 'Naps' } as const

it.each([{ anonymous: true }, { chathamHouse: true }])(
  'counts topics without the guest’s name only if they are signed in: %o',
  async (how) => {
    const { ana, press } = await aLink({ topics: 30, ...how })
    expect([await press(propose, ana), await press(propose)]).toEqual(['too-many-topics', 'ok'])
  },
)

it('does not count them when a topic is brought back either', async () => {
  const { ana, claim, press } = await aLink({ topics: 30, anonymous: true })
  const earlier = await anEvent({ startsAt: fromNow(-hour / 2), endsAt: fromNow(hour) })
  const topicId = await aTopic(claim, earlier.id)
  const mo = { sessionId: (await aMember('Mo', 'organizer')).sessionId, guest: null }
  accepted(await run(mo, earlier.id, { type: 'set-phase', phase: 'closed' }))
  await db().event.update({ where: { id: earlier.id }, data: { startsAt: fromNow(-day), endsAt: fromNow(hour - day) } })

  const bring = { action: 'bring', boardId: earlier.id, topicId } as const
  expect([await press(bring, ana), await press(bring)]).toEqual(['too-many-topics', 'ok'])
})

it('allows 30 topics with the guest’s name', async () => {
  const { press } = await aLink({ topics: 29 })
  expect([await press(propose), await press({ ...propose, topic: 'Cups' })]).toEqual(['ok', 'too-many-topics'])
})

it('leaves room for members, since its own topics don’t count under the Chatham House Rule', async () => {
  const { event, press } = await aLink({ topics: 1, chathamHouse: true })
  const first = await db().topic.findFirstOrThrow()
  const more = Array.from({ length: 499 }, (_, at) => ({ ...first, id: newId(), position: first.position + 1 + at }))
  await db().topic.createMany({ data: more })
  await db().board.update({ where: { id: event.id }, data: { version: { increment: 1 } } })

  expect(await press(propose)).toBe('full-for-guests')
})
