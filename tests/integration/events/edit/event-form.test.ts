import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { getCoverAndVenue } from '#domains/events/changes/cover-venue'
import { coverAndVenueBody } from '#domains/events/changes/schema-cover-venue'
import { createEvent, editEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { getEvent } from '#domains/events/pages/queries'
import { removeCover } from '#domains/events/pictures/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { anyEventBody } from '#domains/events/schema'
import { createSeries } from '#domains/events/series/commands'
import { getVenue, saveVenue } from '#domains/events/venue/venue'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { getPersonForOrganizer } from '#domains/organize/queries-people'
import { subscribeConfirmedEmail } from '#domains/people/subscriptions/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { createPicture } from '#domains/site/pictures/store'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const typed = {
  title: 'Tea',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'in-person',
  place: 'Cafe',
}
const anUpload = () => createPicture(db(), { large: new Uint8Array(1), small: new Uint8Array(1), width: 1, height: 1 })

async function anOpenForm() {
  const olga = await aMember('Olga', 'organizer')
  const coverId = await anUpload()
  await purgeExpiredData()
  const extras = coverAndVenueBody.parse({ coverId, directions: 'Upstairs', doorCode: '4711' })
  const { id } = valued(await createEvent(olga, anyEventBody.parse(typed), undefined, extras))
  const { values } = await getCoverAndVenue(olga, { of: 'event', id }, 'Cafe')
  const save = (change: object) =>
    editEvent(
      olga,
      id,
      0,
      anyEventBody.parse({ ...typed, ...change }),
      {},
      coverAndVenueBody.parse({ ...values, ...change }),
    )
  return { olga, id, values, save }
}

it('describes a cover without a description by each event’s current title', async () => {
  const { olga, id, save } = await anOpenForm()
  valued(await save({ title: 'Coffee' }))
  valued(await createEvent(olga, anyEventBody.parse({ ...typed, date: '2099-08-13', title: 'Cocoa' }), id))
  valued(await createSeries(olga, seriesInput(), undefined, coverAndVenueBody.parse({ coverId: await anUpload() })))
  const events = await db().event.findMany({ orderBy: { startsAt: 'asc' } })
  const alts = await Promise.all(events.map(async ({ slug }) => (await getEvent(olga, slug))?.cover?.alt))
  expect(alts).toEqual(['Coffee Chat #07', 'Coffee Chat #08', 'Coffee Chat #09', 'Coffee', 'Cocoa'])
})

it('clears the titles that earlier releases saved as descriptions of covers', async () => {
  const coverId = await anUpload()
  for (const [title, coverAlt] of [
    ['Chat #04', 'Chat #04'],
    ['Chat #05', 'Chat #04'],
    ['Chat #06', 'A cup'],
  ] as const)
    await anEvent({ title, coverId, coverAlt })
  const [file = ''] = globSync('prisma/migrations/*_skipped_events/migration.sql')
  const migration = readFileSync(file, 'utf8')
  await db().$executeRawUnsafe(migration.slice(migration.indexOf('WITH covers')))
  const events = await db().event.findMany({ orderBy: { title: 'asc' } })
  expect(events.map(({ coverAlt }) => coverAlt)).toEqual(['', '', 'A cup'])
})

it('saves event, cover and place at once, and takes no door code along to another place', async () => {
  const { olga, values, save } = await anOpenForm()
  expect(values).toMatchObject({ coverAlt: '', directions: 'Upstairs', doorCode: '4711' })
  valued(await save({ place: 'Library', directions: 'Downstairs', coverRemoved: 'on' }))
  expect(await getVenue(olga, 'Library')).toMatchObject({ directions: 'Downstairs', doorCode: null })
  expect(await db().event.findMany()).toMatchObject([{ place: 'Library', coverId: null }])
})

it('saves nothing if the cover or the place changed meanwhile, or an upload is gone', async () => {
  const { olga, id, save } = await anOpenForm()
  valued(await saveVenue(olga, { id, doorCode: '0815' }))
  valued(await removeCover(olga, { of: 'event', id }))
  expect(codeOf(await save({ title: 'Coffee', directions: 'Left' }))).toBe('edited-meanwhile')
  expect(codeOf(await save({ title: 'Coffee', coverId: await anUpload() }))).toBe('edited-meanwhile')
  expect(codeOf(await save({ title: 'Coffee', photoId: newId() }))).toBe('invalid')
  expect(await db().event.findMany()).toMatchObject([{ title: 'Tea' }])
  valued(await save({ title: 'Coffee' }))
  expect(await getVenue(olga, 'Cafe')).toMatchObject({ doorCode: '0815' })
})

it('asks for time and place unless the day is past', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const blank of [{ startTime: '', endTime: '' }, { place: '' }]) {
    const input = anyEventBody.parse({ ...typed, ...blank })
    expect(codeOf(await createEvent(olga, input))).toBe('invalid')
    const { id } = valued(await createEvent(olga, { ...input, date: '2019-05-09' }))
    expect(codeOf(await editEvent(olga, id, 0, input))).toBe('invalid')
  }
})

it('lists what waits for organizers until it is done', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const next = await anEvent({ approves: true })
  const past = await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
  await anEvent({ status: 'cancelled' })
  valued(await rsvpAsMember(ana, next.id))
  await transaction((tx) =>
    subscribeConfirmedEmail(tx, { email: 'sue@example.org', source: 'rsvp', askedAt: new Date() }),
  )
  await db().outgoingMail.updateMany({ data: { failedAt: new Date() } })
  expect((await getToDos(olga)).map(({ kind, eventId }) => [kind, eventId])).toEqual([
    ['approve', next.id],
    ['failed-mails', null],
    ['notes', past.id],
    ['announce', next.id],
  ])
  expect(await getToDos(ana)).toEqual([])
  valued(await cancelRsvpAsMember(ana, next.id))
  valued(await announceEvent(olga, next.id))
  await db().notes.create({
    data: { eventId: past.id, markdown: 'Tea', tree: {}, status: 'published', publishedAt: new Date() },
  })
  expect(await getToDos(olga)).toMatchObject([{ kind: 'failed-mails', count: 1 }])
})

it('shows organizers the past events of a person', async () => {
  const [olga, ana, { id }] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await anEvent()]
  valued(await rsvpAsMember(ana, id))
  expect(valued(await getPersonForOrganizer(olga, ana.id)).past).toEqual([])
  await db().event.updateMany({ data: { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) } })
  await db().rsvp.updateMany({ data: { cameAt: fromNow(-2 * day) } })
  expect(valued(await getPersonForOrganizer(olga, ana.id)).past).toMatchObject([{ id, came: true }])
})
