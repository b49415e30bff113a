import { expect, it } from 'vitest'
import { cancelRsvpByLink, undoCancelByLink } from '#domains/events/rsvp/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { anEvent, aRequest, valued } from '#tests/support/community/factories'

const confirm = (link: string) => actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana "A" B; C' }, 'a test')

it('keeps the UID of an invitation and raises its SEQUENCE each time', async () => {
  const startsAt = new Date('2099-07-10T01:00:00Z')
  const endsAt = new Date('2099-07-10T02:00:00Z')
  const event = await anEvent({ sequence: 4, startsAt, endsAt })
  const { link } = await aRequest(event, 'ana@example.org')
  for (const act of [confirm, cancelRsvpByLink, undoCancelByLink, cancelRsvpByLink]) {
    valued<unknown>(await act(link))
    await deliver()
  }
  const parts = await invitations('ana@example.org')
  expect(parts.map(({ method, sequence }) => [method, sequence])).toEqual([
    ['REQUEST', 4],
    ['CANCEL', 5],
    ['REQUEST', 6],
    ['CANCEL', 7],
  ])
  for (const part of parts) {
    expect(part).toMatchObject({
      uid: `${event.id}@127.0.0.1`,
      summary: 'Coffee Chat, Quorum',
      start: startsAt,
      end: endsAt,
      attendees: ['mailto:ana@example.org'],
      // The event is not canceled; only this guest is not coming.
      status: part.method === 'CANCEL' ? null : 'CONFIRMED',
    })
    expect(part.names[0]).toContain('B; C')
  }
})

it('invites no one before Confirm or on the waitlist', async () => {
  const event = await anEvent({ capacity: 1 })
  const [ana, bo] = [await aRequest(event, 'ana@example.org'), await aRequest(event, 'bo@example.org')]
  await deliver()
  expect(await invitations('ana@example.org')).toEqual([])
  valued(await confirm(ana.link))
  valued(await confirm(bo.link))
  valued(await cancelRsvpByLink(bo.link))
  await deliver()
  expect(await invitations('ana@example.org')).toMatchObject([{ method: 'REQUEST' }])
  expect(await invitations('bo@example.org')).toEqual([])
  expect(await db().rsvp.findMany({ where: { person: { email: 'bo@example.org' } } })).toMatchObject([{ sequence: -1 }])
})

it('includes a personal link to join only for guests with a seat, and the meeting’s own address for no one', async () => {
  const event = await anEvent({ joinUrl: 'https://example.org/secret-room' })
  const { link } = await aRequest(event, 'ana@example.org')
  for (const act of [confirm, cancelRsvpByLink]) {
    valued<unknown>(await act(link))
    await deliver()
  }
  const texts = (await mailbox('ana@example.org')).map((mail) => JSON.stringify(mail))
  expect(texts.map((text) => text.includes('/j/'))).toEqual([false, true, false])
  expect(texts.filter((text) => text.includes('secret-room'))).toEqual([])
})

it('begins every email about an event with title, date and place, and ends with why and where to write', async () => {
  await db().site.create({
    data: { name: 'Tea Chat', tagline: '', frequency: '', timeZone: 'UTC', contactEmail: 'hello@example.org' },
  })
  const when = { startsAt: new Date('2099-07-10T01:00:00Z'), endsAt: new Date('2099-07-10T02:00:00Z') }
  const event = await anEvent({ ...when, mode: 'in-person', place: 'Back room', capacity: 1 })
  const [ana, bo] = [await aRequest(event, 'ana@example.org'), await aRequest(event, 'bo@example.org')]
  const steps = [
    () => confirm(ana.link),
    () => confirm(bo.link),
    () => cancelRsvpByLink(ana.link),
    () => cancelRsvpByLink(bo.link),
  ]
  for (const step of steps) {
    await deliver()
    valued<unknown>(await step())
  }
  await deliver()
  const mails = [...(await mailbox('ana@example.org')), ...(await mailbox('bo@example.org'))].toReversed()
  expect(mails.map(({ subject }) => subject.replace(/:.*/, ''))).toEqual([
    ...['Confirm your RSVP', 'You’re on the waitlist', 'You got a seat', 'RSVP canceled'],
    ...['Confirm your RSVP', 'Your seat is saved', 'RSVP canceled'],
  ])
  for (const { text } of mails) {
    expect(text).toMatch(/^\w.*\.\n\nCoffee Chat\nThursday, July 9, .*\nBack room\n\n/)
    expect(text).toMatch(
      /\n-- \nTea Chat\n(?:Anyone who has your links .*\n)?You got this email because .* write to hello@example\.org\.\n$/,
    )
  }
})
