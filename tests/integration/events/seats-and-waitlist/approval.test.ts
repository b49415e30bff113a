import { expect, it } from 'vitest'
import { editEvent, unpublishEvent } from '#domains/events/edit/commands'
import { addGuest, approveGuest, removeGuest } from '#domains/events/guests/commands'
import { getEvent, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink, rsvpAsMember, undoCancelByLink } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { workers } from '#domains/wire'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, fromNow, hour, rsvpsOf, valued } from '#tests/support/community/factories'

async function comes(event: Event, name: string): Promise<{ link: string; personId: string }> {
  const { link } = await aRequest(event, `${name}@example.org`)
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name }, 'a test'))
  const { id } = await db().person.findUniqueOrThrow({ where: { email: `${name}@example.org` } })
  return { link, personId: id }
}

const standing = async (event: Event) =>
  Object.fromEntries(
    (await rsvpsOf(event)).map(({ person, status, awaitsApproval }) => [
      person.name,
      status === 'waitlisted' && awaitsApproval ? 'asks' : status,
    ]),
  )

const news = async (name: string) => (await mailbox(`${name}@example.org`))[0]

/** Saves the event as it is, but without approval, this many hours before it starts. */
async function turnOff(olga: Member, event: Event, hours = 100): Promise<void> {
  const at = (ms: number) => new Date(ms).toISOString()
  const startsAt = fromNow(hours * hour)
  const [date = '', time = ''] = at(startsAt.getTime()).split('T')
  const same = { title: event.title, mode: 'online', joinUrl: event.joinUrl, capacity: event.capacity }
  const when = {
    date,
    startTime: time.slice(0, 5),
    endTime: at(startsAt.getTime() + hour).slice(11, 16),
    timeZone: 'UTC',
  }
  valued(await editEvent(olga, event.id, event.revision, eventBody.parse({ ...same, ...when, approves: 'off' })))
}

it('gives seats only to guests whom an organizer has approved', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ approves: true, capacity: 1 })
  const [ana, bo, cy] = [await comes(event, 'ana'), await comes(event, 'bo'), await comes(event, 'cy')]
  expect(await standing(event)).toEqual({ ana: 'asks', bo: 'asks', cy: 'asks' })
  expect(await getEvent(visitor, event.slug)).toMatchObject({ approves: true, going: 0, waiting: 0 })
  expect(codeOf(await unpublishEvent(olga, event.id))).toBe('people-come')
  await deliver()
  expect((await news('ana'))?.subject).toBe('We got your RSVP: Coffee Chat')

  expect(codeOf(await approveGuest(await aMember('Mia'), event.id, ana.personId))).toBe('organizers-only')
  valued(await approveGuest(olga, event.id, bo.personId))
  valued(await approveGuest(olga, event.id, bo.personId))
  valued(await approveGuest(olga, event.id, ana.personId))
  valued(await removeGuest(olga, event.id, cy.personId))
  expect(await standing(event)).toEqual({ ana: 'waitlisted', bo: 'going', cy: 'cancelled' })
  await deliver()
  expect((await news('bo'))?.text).toContain('An organizer approved your RSVP.')
  expect((await news('ana'))?.subject).toBe('You’re on the waitlist: Coffee Chat')
  expect((await news('cy'))?.subject).toBe('RSVP declined: Coffee Chat')

  // Declined guests can't undo that. They can ask again, and are not approved by coming back.
  expect(codeOf(await undoCancelByLink(cy.link))).toBe('canceled-by-organizer')
  expect(valued(await getRsvpLinkPageData(visitor, cy.link))).toMatchObject({ state: 'declined', undo: null })
  await comes(event, 'cy')
  valued(await cancelRsvpByLink(bo.link))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'cancelled', cy: 'asks' })
})

it('needs no approval for people whom an organizer adds, nor once it is turned off', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ approves: true, capacity: 2 })
  valued(await addGuest(olga, event.id, { name: 'Eve', email: 'eve@example.org' }))
  for (const name of ['Mia', 'Max']) valued(await rsvpAsMember(await aMember(name), event.id))
  expect(await standing(event)).toEqual({ Eve: 'going', Max: 'asks', Mia: 'asks' })
  await deliver()
  await turnOff(olga, event)
  expect(await standing(event)).toEqual({ Eve: 'going', Max: 'waitlisted', Mia: 'going' })
  await deliver()
  expect((await news('mia'))?.text).toContain('An organizer approved your RSVP.')
  // The same save moves the event, and emails of one transaction leave in any order.
  expect((await mailbox('max@example.org')).map(({ subject }) => subject).sort()).toEqual([
    'Changed: Coffee Chat',
    'We got your RSVP: Coffee Chat',
    'You’re on the waitlist: Coffee Chat',
  ])
})

it('seats people in order when approval is turned off on the last day', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const hours of [20, 1.5]) {
    const event = await anEvent({ approves: true, capacity: 2 })
    for (const name of ['Ana', 'Bo', 'Cy']) valued(await rsvpAsMember(await aMember(`${name}${hours * 2}`), event.id))
    await turnOff(olga, event, hours)
    expect(Object.values(await standing(event))).toEqual(['going', 'going', 'waitlisted'])
  }
  expect(await outbox('seat-offered')).toEqual([])
})

it('emails organizers once about RSVPs that come within minutes of each other', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [event, other] = [await anEvent({ approves: true }), await anEvent({ approves: true, title: 'Tea' })]
  const ask = () => workers['ask-approval']({}, { attempt: 1, last: false })
  const told = async () => {
    await deliver()
    return (await mailbox(olga.email)).map(({ subject }) => subject)
  }
  const runAt = async () => {
    const due = await db().$queryRaw<{ at: Date }[]>`
      SELECT run_at AS at FROM graphile_worker.jobs WHERE task_identifier = 'ask-approval'`
    return due.map(({ at }) => at.getTime())
  }
  await comes(event, 'ana')
  const [due = 0, ...more] = await runAt()
  expect(more).toEqual([])
  expect(due).toBeGreaterThan(Date.now() + 5 * 60_000)
  await comes(event, 'bo')
  expect(await runAt()).toEqual([due])
  await ask()
  expect(await told()).toEqual(['2 RSVPs to approve: Coffee Chat'])

  await comes(other, 'cy')
  await ask()
  expect(await told()).toEqual(['3 RSVPs to approve', '2 RSVPs to approve: Coffee Chat'])
  expect((await mailbox(olga.email))[0]?.text).toContain('Coffee Chat: 2 RSVPs.')

  // No one is asked about what someone else has done by then.
  await ask()
  for (const { eventId, personId } of await db().rsvp.findMany()) valued(await approveGuest(olga, eventId, personId))
  await ask()
  expect(await told()).toHaveLength(2)
})

it('leads a guest who awaits approval to the board, and asks for no topic that it would refuse', async () => {
  await comes(await anEvent({ approves: true }), 'ana')
  await deliver()

  const mail = await news('ana')
  expect(mail?.subject).toBe('We got your RSVP: Coffee Chat')
  expect(mail?.text).toMatch(/See the topics:\n\S+\/seat\//)
  expect(mail?.text).not.toContain('Got a topic?')
})
