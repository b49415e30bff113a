import { globSync, readFileSync } from 'node:fs'
import sharp from 'sharp'
import { expect, it } from 'vitest'
import { coverAndVenueBody } from '#domains/events/changes/schema-cover-venue'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { shuffleCover } from '#domains/events/pictures/commands'
import { getCoverImage } from '#domains/events/pictures/queries'
import { coverColorCount } from '#domains/events/pictures/view-colors'
import { anyEventBody } from '#domains/events/schema'
import { createSeries } from '#domains/events/series/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const typed = {
  title: 'Chat #4',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'online',
}
const input = (change: object = {}) => anyEventBody.parse({ ...typed, ...change })
const seedOf = async (id: string) => (await db().event.findUniqueOrThrow({ where: { id } })).coverSeed
const colors = async () =>
  (await db().event.findMany({ orderBy: { startsAt: 'asc' } })).map(({ coverSeed }) => coverSeed % coverColorCount)

it('gives the first event the accent, and neighbors different colors: in a series, on one day, and in a copy', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createEvent(olga, input()))
  expect(await colors()).toEqual([0])
  valued(await createEvent(olga, input(), id))
  valued(await createSeries(olga, seriesInput({ ahead: '6' })))
  valued(await createEvent(olga, input({ startTime: '08:00' })))
  expect(new Set(await colors()).size).toBe(coverColorCount)
  for (const date of ['2099-07-08', '2099-07-10', '2099-07-16']) valued(await createEvent(olga, input({ date })))
  const all = await colors()
  expect(all.filter((color, at) => all.slice(at + 1, at + 4).includes(color))).toEqual([])
})

it('keeps a cover when its event moves, until an organizer shuffles it', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createEvent(olga, input()))
  const first = await seedOf(id)
  valued(await editEvent(olga, id, 0, input({ date: '2099-08-01' }), {}, coverAndVenueBody.parse({ coverSeed: '' })))
  expect(codeOf(await shuffleCover(await aMember('Mo'), id))).toBe('organizers-only')
  expect(await seedOf(id)).toBe(first)
  valued(await shuffleCover(olga, id))
  expect(await seedOf(id)).toBe(first + 1)
  valued(await editEvent(olga, id, 1, input({ date: '2099-08-01' }), {}, coverAndVenueBody.parse({ coverSeed: '77' })))
  expect(await seedOf(id)).toBe(77)
  for (const coverSeed of ['0', '1.5', 'x', '9999999999'])
    expect(coverAndVenueBody.safeParse({ coverSeed }).success).toBe(false)
})

it('gives emails a PNG file once the event is published, and a new one after Shuffle', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = await anEvent({ status: 'draft' })
  expect(await getCoverImage(visitor, id)).toBeNull()
  valued(await publishEvent(olga, id))
  const copy = await getCoverImage(visitor, id)
  expect(await sharp(copy?.bytes).metadata()).toMatchObject({ format: 'png', width: 1140, height: 600 })
  valued(await shuffleCover(olga, id))
  expect((await getCoverImage(visitor, id))?.version).not.toBe(copy?.version)
})

it('gives the events of an earlier release covers, with the accent for the latest', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await createSeries(olga, seriesInput()))
  await db().event.updateMany({ data: { coverSeed: 0 } })
  const migration = readFileSync(globSync('prisma/migrations/*_generated_covers/migration.sql')[0] ?? '', 'utf8')
  await db().$executeRawUnsafe(migration.slice(migration.indexOf('UPDATE "Event"')))
  expect(await colors()).toEqual([2, 1, 0])
})
