import sharp, { type Sharp } from 'sharp'
import { expect, it } from 'vitest'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { readEventsJson } from '#domains/events/lists/store'
import { getEvent } from '#domains/events/pages/queries'
import { removeCover, saveCover } from '#domains/events/pictures/commands'
import { getCoverForForm, getCoverImage, getPicture, getVenuePhoto } from '#domains/events/pictures/queries'
import { eventBody } from '#domains/events/schema'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { saveVenue } from '#domains/events/venue/venue'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const canvas = (width: number, height: number, background = 'red') =>
  sharp({ create: { width, height, channels: 3, background } })
const fileOf = async (picture: Sharp) => Uint8Array.from(await picture.toBuffer())
const red = () => fileOf(canvas(60, 40).png())

const details = {
  title: 'Coffee Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'in-person',
  place: 'Town library',
}
const idOf = (picture: { url: string } | null | undefined) => picture?.url.replace('/pictures/', '') ?? ''
const coverOf = async (id: string) => getCoverForForm(await aMember(id.slice(0, 8), 'organizer'), { of: 'event', id })

it('shows a cover picture with its event: to organizers first, to everyone once it is published', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ status: 'draft' })
  const owner = { of: 'event' as const, id: event.id }
  const photo = canvas(3000, 2000)
    .withExif({ IFD0: { Make: 'Phone' }, IFD3: { GPSLatitudeRef: 'N' } })
    .withMetadata({ orientation: 6 })
  valued(await saveCover(olga, owner, { bytes: await fileOf(photo.jpeg()), alt: 'A round table' }))
  const cover = (await getEvent(olga, event.slug))?.cover ?? null
  expect(cover).toMatchObject({ alt: 'A round table', width: 1067, height: 1600 })
  const id = idOf(cover)
  expect(await getPicture(visitor, id, 'large')).toBeNull()
  expect(await getPicture(olga, id, 'large')).toMatchObject({ isPublic: false })

  valued(await publishEvent(olga, event.id))
  const file = await getPicture(visitor, id, 'large')
  const known = await sharp(file?.bytes).metadata()
  expect(known).toMatchObject({ format: 'webp', width: 1067, height: 1600 })
  expect([known.exif, known.icc, known.orientation]).toEqual([undefined, undefined, undefined])
  expect(await sharp((await getPicture(visitor, id, 'small'))?.bytes).metadata()).toMatchObject({ height: 800 })
  const { events } = JSON.parse(await readEventsJson({ ahead: null, drafts: false, limit: 10, cursor: null }))
  expect(events).toMatchObject([{ cover }])
  expect(await getCoverImage(visitor, event.id)).toMatchObject({ type: 'image/jpeg' })
})

it('replaces and removes a cover picture, and deletes the old file', async () => {
  const olga = await aMember('Olga', 'organizer')
  const owner = { of: 'event' as const, id: (await anEvent()).id }
  const none = new Uint8Array()
  expect(codeOf(await saveCover(olga, owner, { bytes: none, alt: 'A table' }))).toBe('no-picture')
  valued(await saveCover(olga, owner, { bytes: await red(), alt: 'A table' }))
  const first = await getCoverForForm(olga, owner)
  valued(await saveCover(olga, owner, { bytes: none, alt: 'A red table' }))
  expect(await getCoverForForm(olga, owner)).toEqual({ ...first, alt: 'A red table' })
  valued(await saveCover(olga, owner, { bytes: await red(), alt: 'Another one' }))
  expect(await getPicture(olga, idOf(first), 'large')).toBeNull()
  const second = await getCoverForForm(olga, owner)
  await cleanUpLater()
  expect(await db().picture.findMany({ select: { id: true } })).toEqual([{ id: idOf(second) }])
  valued(await removeCover(olga, owner))
  valued(await removeCover(olga, owner))
  expect(await getCoverForForm(olga, owner)).toBeNull()
  expect(await getPicture(olga, idOf(second), 'large')).toBeNull()
  await cleanUpLater()
  expect(await db().picture.count()).toBe(0)
})

it('gives the picture of a series to its events, except those with one of their own', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesInput()))
  const series = { of: 'series' as const, id }
  const events = () => db().event.findMany({ where: { seriesId: id }, orderBy: { startsAt: 'asc' } })
  const [first] = await events()
  valued(await saveCover(olga, { of: 'event', id: first?.id ?? '' }, { bytes: await red(), alt: 'Only here' }))
  valued(await saveCover(olga, series, { bytes: await red(), alt: 'For all' }))
  const { revision } = await db().series.findUniqueOrThrow({ where: { id } })
  valued(await editSeries(olga, id, revision, seriesInput({ ahead: '4', title: 'Tea Chat #07' })))
  expect((await events()).map(({ coverAlt }) => coverAlt)).toEqual(['Only here', 'For all', 'For all', 'For all'])
  valued(await removeCover(olga, series))
  expect((await events()).map(({ coverId }) => coverId === null)).toEqual([false, true, true, true])
})

it('keeps the picture in a copy of an event, also if the first event loses it', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent()
  valued(await saveCover(olga, { of: 'event', id: event.id }, { bytes: await red(), alt: 'A table' }))
  const copy = valued(await createEvent(olga, eventBody.parse(details), event.id))
  const series = valued(await createSeries(olga, seriesInput(), event.id))
  valued(await removeCover(olga, { of: 'event', id: event.id }))
  await cleanUpLater()
  expect(await coverOf(copy.id)).toMatchObject({ alt: 'A table' })
  const [next] = await db().event.findMany({ where: { seriesId: series.id } })
  expect(await coverOf(next?.id ?? '')).toMatchObject({ alt: 'A table' })
})

it('saves a photo of the place with the directions, for all events there', async () => {
  const olga = await aMember('Olga', 'organizer')
  const place = 'Room 5, 12 Main Street'
  const [event, next] = [await anEvent({ mode: 'in-person', place }), await anEvent({ mode: 'in-person', place })]
  const save = async (change: object, bytes?: Uint8Array<ArrayBuffer>) =>
    saveVenue(olga, { id: event.id, directions: 'The blue door.', ...change }, bytes)
  expect(await save({}, await red())).toMatchObject({ failure: { fields: { alt: [/what the photo shows/] } } })
  valued(await save({ alt: 'A blue door' }, await red()))
  const photo = await getVenuePhoto(next)
  expect(photo).toMatchObject({ alt: 'A blue door', width: 60, height: 40 })
  expect(await getPicture(visitor, idOf(photo), 'small')).toMatchObject({ isPublic: true })
  valued(await save({ alt: 'The blue door' }))
  expect(await getVenuePhoto(next)).toEqual({ ...photo, alt: 'The blue door' })

  const { revision } = await db().event.findUniqueOrThrow({ where: { id: event.id } })
  const corrected = 'Room 5, 12 Main St'
  valued(
    await editEvent(olga, event.id, revision, eventBody.parse({ ...details, place: corrected }), { samePlace: true }),
  )
  expect(await getVenuePhoto({ place: corrected })).toEqual({ ...photo, alt: 'The blue door' })
  valued(await save({ removePhoto: true }))
  expect(await getVenuePhoto({ place: corrected })).toBeNull()
})

it('is for organizers', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent()]
  const owner = { of: 'event' as const, id: event.id }
  for (const actor of [visitor, ana]) {
    expect(codeOf(await saveCover(actor, owner, { bytes: await red(), alt: 'A table' }))).toBe('organizers-only')
    expect(codeOf(await removeCover(actor, owner))).toBe('organizers-only')
    expect(await getCoverForForm(actor, owner)).toBeNull()
  }
  const olga = await aMember('Olga', 'organizer')
  for (const of of ['event', 'series'] as const)
    expect(codeOf(await removeCover(olga, { of, id: ana.id }))).toBe(`no-such-${of}`)
})

async function cleanUpLater(): Promise<void> {
  await db().picture.updateMany({ data: { createdAt: new Date(0) } })
  await purgeExpiredData()
}
