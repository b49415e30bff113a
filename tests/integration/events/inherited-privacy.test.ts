import { beforeEach, expect, it } from 'vitest'
import type { Member } from '#lib/auth/actor'
import { getBoard } from '#lib/board/queries'
import { db } from '#lib/db/client'
import { createEvent, deleteDraft } from '#lib/events/edit/commands'
import { eventBody } from '#lib/events/schema'
import { createSeries, editSeries, skipSeriesDate } from '#lib/events/series/commands'
import { type BoardDefaults, defaultBoard } from '#lib/site/schema-board-defaults'
import { run } from '#tests/support/board'
import { aMember, anEvent, valued } from '#tests/support/factories'
import { timesIn } from '#tests/support/invited-people'
import { claimOf } from '#tests/support/life'
import { seriesInput } from '#tests/support/series'

type Settings = Partial<BoardDefaults>

const strict = {
  chathamHouse: true,
  notesHidden: true,
  admission: 'rsvps',
  topicsHidden: true,
  authorsHidden: true,
} as const

let olga: Member
beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const boardOf = async ({ id }: { id: string }) => valued(await getBoard(claimOf(olga), id))
const latest = () => db().event.findFirstOrThrow({ orderBy: { startsAt: 'desc' } })
const setDefaults = (settings: Settings) =>
  db().site.create({ data: { name: 'Tea Chat', tagline: '', frequency: '', timeZone: 'UTC', ...settings } })

async function change({ id }: { id: string }, settings: Settings) {
  valued(await run(claimOf(olga), id, { type: 'change-settings', settings }))
}

async function copyOfEventWith(settings: Settings) {
  const event = await anEvent()
  await change(event, settings)

  const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  return valued(await createEvent(olga, eventBody.parse({ title: 'Tea', mode: 'online', ...when }), event.id))
}

it('gives a copy the privacy settings, and no others', async () => {
  await setDefaults({ votesNamed: true, votesHidden: false })
  const copy = await copyOfEventWith({ ...strict, votesNamed: false, votesHidden: true, votesEach: 7 })

  expect(await boardOf(copy)).toMatchObject({ settings: { ...defaultBoard, ...strict }, voting: false })
})

it.each([
  ['guests', 'members', 'members'],
  ['code', 'rsvps', 'rsvps'],
  ['code', 'members', 'code'],
  ['members', 'code', 'members'],
] as const)('copies admission for %s, on a site that admits %s, as %s', async (admission, ofSite, ofCopy) => {
  await setDefaults({ admission: ofSite })

  expect((await boardOf(await copyOfEventWith({ admission }))).settings.admission).toBe(ofCopy)
})

it('lets a copy follow later defaults if its board needs nothing stricter', async () => {
  const copy = await copyOfEventWith({ chathamHouse: true })
  await setDefaults({ votesEach: 5 })

  expect((await boardOf(copy)).settings).toMatchObject({ chathamHouse: true, votesEach: 5 })
})

it('gives a series the privacy of the event that it was copied from', async () => {
  const event = await anEvent()
  await change(event, strict)
  valued(await createSeries(olga, seriesInput(), event.id))

  expect((await boardOf(await latest())).settings).toMatchObject(strict)
})

it('follows the latest event of a series, also when that becomes less private', async () => {
  const { id } = valued(await createSeries(olga, seriesInput()))
  await change(await latest(), strict)
  valued(await editSeries(olga, id, 0, seriesInput({ ahead: '4' })))
  expect((await boardOf(await latest())).settings).toMatchObject(strict)

  await change(await latest(), defaultBoard)
  valued(await editSeries(olga, id, 1, seriesInput({ ahead: '5' })))
  expect((await boardOf(await latest())).settings).toEqual(defaultBoard)
})

it.each([0, 1])('stays private when the second of two dates is skipped (private date: %i)', async (at) => {
  const { id } = valued(await createSeries(olga, seriesInput({ ahead: '2' })))
  await change(await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' }, skip: at }), strict)
  valued(await skipSeriesDate(olga, id, (await latest()).date))

  expect((await boardOf(await latest())).settings).toMatchObject(strict)
})

it.each(['deleted', 'replaced by an edit'])('stays private when the only draft of a series is %s', async (how) => {
  const oneDraft = { ahead: '1', publishes: 'false' }
  const { id } = valued(await createSeries(olga, seriesInput(oneDraft)))
  const draft = await latest()
  await change(draft, strict)

  if (how === 'deleted') valued(await deleteDraft(olga, draft.id))
  else valued(await editSeries(olga, id, 0, seriesInput({ ...oneDraft, from: '2099-06-01' })))

  expect((await boardOf(await latest())).settings).toMatchObject(strict)
})

it('takes the rule, private notes and admission from the meeting that was held last too', async () => {
  const { id } = valued(await createSeries(olga, seriesInput()))
  const held = await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' } })
  await change(held, strict)
  await db().event.update({ where: { id: held.id }, data: timesIn(-1) })

  valued(await editSeries(olga, id, 0, seriesInput({ ahead: '5' })))
  expect((await boardOf(await latest())).settings).toEqual({
    ...defaultBoard,
    chathamHouse: true,
    notesHidden: true,
    admission: 'rsvps',
  })
})
