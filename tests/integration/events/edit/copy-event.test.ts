import sharp from 'sharp'
import { expect, it } from 'vitest'
import { eventCopyToFormValues } from '#components/events/edit/event-form-values.ts'
import { createEvent, publishEvent } from '#domains/events/edit/commands'
import { getTitleForEventCopy } from '#domains/events/lists/queries'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { saveCover } from '#domains/events/pictures/commands'
import { getCoverForForm, getVenuePhoto } from '#domains/events/pictures/queries'
import { copiedFrom } from '#domains/events/pictures/schema'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignModerator } from '#domains/events/roles/moderators'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { getDirections, getMeetingLinkAndDoorCode, saveVenue } from '#domains/events/venue/venue'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const typed = {
  title: 'Coffee Chat #07',
  summary: 'Bring a *question*.',
  date: '2099-07-09',
  startTime: '18:30',
  endTime: '00:15',
  timeZone: 'Europe/Berlin',
  mode: 'hybrid',
  place: 'Back room, 12 Main Street',
  joinUrl: 'https://meet.example.org/secret-room',
  capacity: '12',
  separateSeats: 'yes',
  onlineSeats: '40',
  plusOnes: '2',
  rsvpHours: '24',
  approves: 'on',
  questions: 'Lunch? Yes | No\nWho sent you?',
  wantedModerators: '1',
  wantedNoteTakers: '2',
  wantedHosts: '3',
  wantedSpeakers: '4',
  with: [{ name: 'Acme', line: 'Buys the coffee', url: 'https://acme.example.org' }],
  links: 'Post https://example.org/post',
}

const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })

/** Saves the form for a copy as it opens, with a date. */
async function copy(olga: Awaited<ReturnType<typeof aMember>>, id: string) {
  const event = valued(await getEventWithGuestCounts(olga, id))
  const values = {
    ...eventCopyToFormValues(event),
    title: await getTitleForEventCopy(olga, event.title),
    date: '2099-08-13',
  }
  return valued(await createEvent(olga, eventBody.parse(values), copiedFrom.parse(values).copyOf))
}

it('copies all that an organizer set up for an event, but none of its people and secrets', async () => {
  const [olga, ana, mo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Mo')]
  const { id } = valued(await createEvent(olga, eventBody.parse(typed)))
  const red = sharp({ create: { width: 60, height: 40, channels: 3, background: 'red' } }).png()
  const bytes = Uint8Array.from(await red.toBuffer())
  valued(await saveCover(olga, { of: 'event', id }, { bytes, alt: 'A table' }))
  valued(await saveVenue(olga, { id, directions: 'The blue door.', doorCode: 'QX-7788', alt: 'A door' }, bytes))
  valued(await publishEvent(olga, id))
  // Seats are given right away here, so that Ana has one.
  await db().event.update({ where: { id }, data: { approves: false } })
  valued(await rsvpAsMember(ana, id))
  valued(await volunteerForRole(ana, id, 'host'))
  await db().event.update({ where: { id }, data: { approves: true } })
  valued(await assignModerator(olga, id, mo.email))
  expect(await getMeetingLinkAndDoorCode(ana, id)).toMatchObject({ doorCode: 'QX-7788' })

  const made = await copy(olga, id)
  const [before, after] = [await read(id), await read(made.id)]
  const { id: newOne, slug, uid, startsAt, endsAt, overAt, createdAt, updatedAt, coverSeed } = after
  expect(after).toEqual({
    ...before,
    ...{ id: newOne, slug, uid, startsAt, endsAt, overAt, createdAt, updatedAt, coverSeed, revision: 0, sequence: 0 },
    ...{ title: 'Coffee Chat #08', date: '2099-08-13', status: 'draft', links: [] },
  })
  expect([slug, startsAt.toISOString()]).toEqual(['2099-08-13-coffee-chat-08', '2099-08-13T16:30:00.000Z'])
  expect(uid).not.toBe(before.uid)
  expect(await getCoverForForm(olga, { of: 'event', id: made.id })).toMatchObject({ alt: 'A table' })
  expect([await getDirections(after), (await getVenuePhoto(after))?.alt]).toEqual(['The blue door.', 'A door'])

  expect(await getEvent(ana, slug)).toBeNull()
  valued(await publishEvent(olga, made.id))
  expect(valued(await getEventWithGuestCounts(olga, made.id))).toMatchObject({ parties: [], moderators: [] })
  expect(await db().eventRole.count({ where: { eventId: made.id } })).toBe(0)
  for (const who of [visitor, ana, mo]) {
    expect(await getMeetingLinkAndDoorCode(who, made.id)).toBeNull()
    expect(JSON.stringify(await getEvent(who, slug))).not.toMatch(/secret-room|QX-7788/)
  }
  expect(codeOf(await getEventWithGuestCounts(mo, made.id))).not.toBe('ok')
})

it('suggests a time for the copy of an event whose time no one recorded', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ title: 'First meetup', startTime: null, endTime: null })
  const made = await copy(olga, event.id)
  expect(await read(made.id)).toMatchObject({ title: 'First meetup', startTime: '18:00', endTime: '19:00' })
})
