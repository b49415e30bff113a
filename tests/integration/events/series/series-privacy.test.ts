import { globSync, readFileSync } from 'node:fs'
import { zipSync } from 'fflate'
import { beforeEach, describe, expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { cancelEvent, deleteDraft, restoreEvent } from '#domains/events/edit/commands'
import { createSeries, editSeries, restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { getEditableSeries, previewSeriesEdit } from '#domains/events/series/queries'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { type BoardDefaults, defaultBoard } from '#domains/site/schema-board-defaults'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aGuest, aTopic, run, watch } from '#tests/integration/support/board'
import { exported, type Files } from '#tests/integration/support/community'
import { timesIn } from '#tests/integration/support/invited-people'
import { claimOf } from '#tests/integration/support/life'
import { aMember, anEvent, aRequest, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { resetDatabase } from '#tests/support/database/database'

type Settings = Partial<BoardDefaults>
type Row = { id: string }

const open = { chathamHouse: false, notesHidden: false, admission: 'guests' } as const
const strict = { chathamHouse: true, notesHidden: true, admission: 'code' } as const

let olga: Member
beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const inputWith = (settings: Settings, form = {}) => ({ ...seriesInput(form), ...settings })
const dateAt = (skip: number) => db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' }, skip })
const settingsOf = async ({ id }: Row) => valued(await getBoard(claimOf(olga), id)).settings
const aSeries = async (settings: Settings = {}, form = {}) =>
  valued(await createSeries(olga, inputWith(settings, form)))

async function edit({ id }: Row, settings: Settings, form = {}) {
  const { revision } = valued(await getEditableSeries(olga, id))
  valued(await editSeries(olga, id, revision, inputWith(settings, form)))
}

async function changeOnBoard({ id }: Row, settings: Settings) {
  valued(await run(claimOf(olga), id, { type: 'change-settings', settings }))
}

async function setDefaults(settings: Settings) {
  const create = {
    name: 'Tea Chat',
    tagline: '',
    frequency: '',
    timeZone: 'UTC',
    topics: [],
    mutedReminders: [],
    ...settings,
  }
  await db().site.upsert({ where: { id: 1 }, create, update: settings })
}

describe('a new date', () => {
  it('gets the settings of its series, which an edit that omits them keeps', async () => {
    const series = await aSeries(strict)
    await edit(series, {}, { ahead: '4' })

    expect(valued(await getEditableSeries(olga, series.id))).toMatchObject(strict)
    for (const at of [0, 3]) expect(await settingsOf(await dateAt(at))).toEqual({ ...defaultBoard, ...strict })
  })

  it('gets nothing that a moderator chose for another date', async () => {
    const series = await aSeries({}, { ahead: '2' })
    for (const at of [0, 1]) await changeOnBoard(await dateAt(at), { ...strict, topicsHidden: true })
    await db().event.update({ where: { id: (await dateAt(0)).id }, data: timesIn(-1) })
    await edit(series, {}, { ahead: '3' })

    expect(await settingsOf(await dateAt(2))).toEqual(defaultBoard)
    expect(await settingsOf(await dateAt(1))).toMatchObject(strict)
  })

  it.each(['skipped', 'deleted', 'replaced by an edit'])('is private when the only date is %s', async (how) => {
    const oneDraft = { ahead: '1', publishes: 'false' }
    const series = await aSeries(strict, oneDraft)
    const draft = await dateAt(0)

    if (how === 'skipped') valued(await skipSeriesDate(olga, series.id, draft.date))
    else if (how === 'deleted') valued(await deleteDraft(olga, draft.id))
    else await edit(series, {}, { ...oneDraft, from: '2099-06-01' })

    expect(await settingsOf(await dateAt(how === 'skipped' ? 1 : 0))).toMatchObject(strict)
  })

  it('gets a default of the site that is stricter', async () => {
    const series = await aSeries({}, { ahead: '1' })
    await setDefaults({ ...strict, topicsHidden: true })
    await edit(series, {}, { ahead: '2' })

    expect(await settingsOf(await dateAt(1))).toMatchObject({ ...strict, topicsHidden: true })
  })

  it('follows the other defaults until its board is opened, if anyone can join', async () => {
    await aSeries({ chathamHouse: true })
    await setDefaults({ votesEach: 5 })

    expect(await settingsOf(await dateAt(0))).toMatchObject({ chathamHouse: true, votesEach: 5 })
  })

  it('stays private as a draft without a board when the defaults become looser', async () => {
    const privately = { chathamHouse: true, notesHidden: true }
    await setDefaults(privately)
    await aSeries({}, { publishes: 'false' })
    await setDefaults(open)

    expect(await settingsOf(await dateAt(0))).toMatchObject(privately)
  })

  it('stays private when the defaults that its series started with become looser', async () => {
    await setDefaults(strict)
    const series = await aSeries()
    await setDefaults(open)
    await edit(series, {}, { ahead: '4' })

    for (const at of [0, 3]) expect(await settingsOf(await dateAt(at))).toMatchObject(strict)
  })
})

it('starts a series with the three settings of the event that it repeats, unless others are sent', async () => {
  const event = await anEvent()
  await changeOnBoard(event, { ...strict, topicsHidden: true })
  const { id } = valued(await createSeries(olga, inputWith({ notesHidden: false }), event.id))

  const expected = { ...strict, notesHidden: false }
  expect(valued(await getEditableSeries(olga, id))).toMatchObject(expected)
  expect(await settingsOf(await dateAt(1))).toEqual({ ...defaultBoard, ...expected })
})

describe('a change of the series', () => {
  it('reaches dates with and without a board, both ways, but none that has begun', async () => {
    const series = await aSeries()
    const [begun, opened, unopened] = [await dateAt(0), await dateAt(1), await dateAt(2)]
    await db().event.update({ where: { id: begun.id }, data: timesIn(-0.5) })
    await aGuest(opened.id, 'Bo')

    await edit(series, strict)
    expect(await settingsOf(begun)).toMatchObject(open)
    for (const date of [opened, unopened]) expect(await settingsOf(date)).toMatchObject(strict)

    await edit(series, open)
    for (const date of [opened, unopened]) expect(await settingsOf(date)).toMatchObject(open)
  })

  it('shows at once on an open board', async () => {
    const series = await aSeries()
    const { id } = await dateAt(0)
    const screen = await watch(await aGuest(id, 'Bo'), id)
    await edit(series, strict)

    await expect.poll(() => JSON.stringify(screen.seen)).toContain('"admission":"code"')
    screen.close()
  })

  it('reaches skipped and canceled dates, for when they come back', async () => {
    const series = await aSeries()
    const [skipped, canceled] = [await dateAt(0), await dateAt(1)]
    valued(await skipSeriesDate(olga, series.id, skipped.date))
    valued(await cancelEvent(olga, canceled.id, 'Snow.'))

    await edit(series, strict)
    valued(await restoreSeriesDate(olga, series.id, skipped.date))
    valued(await restoreEvent(olga, canceled.id))

    for (const date of [skipped, canceled]) expect(await settingsOf(date)).toMatchObject(strict)
  })

  it('reaches dates that did not take place on their day, since they may be postponed', async () => {
    const series = await aSeries()
    const [skipped, canceled, draft] = [await dateAt(0), await dateAt(1), await dateAt(2)]
    valued(await skipSeriesDate(olga, series.id, skipped.date))
    valued(await cancelEvent(olga, canceled.id, 'Snow.'))
    await db().event.update({ where: { id: draft.id }, data: { status: 'draft' } })
    await db().event.updateMany({ data: timesIn(-72) })

    await edit(series, strict)
    for (const date of [skipped, canceled, draft]) expect(await settingsOf(date)).toMatchObject(strict)
  })

  it('leaves a past date that has notes, even if it was canceled', async () => {
    const series = await aSeries(strict)
    const date = await dateAt(0)
    valued(await cancelEvent(olga, date.id, 'Fire alarm.'))
    await db().event.update({ where: { id: date.id }, data: timesIn(-72) })
    await db().notes.create({ data: { eventId: date.id, markdown: 'Said.', tree: { type: 'root', children: [] } } })

    await edit(series, open)
    expect(await settingsOf(date)).toMatchObject(strict)
  })

  it('leaves what a moderator changed, also after the series had the same value', async () => {
    const series = await aSeries()
    const date = await dateAt(0)
    await changeOnBoard(date, { chathamHouse: true, admission: 'members' })

    await edit(series, { ...strict, admission: 'rsvps' })
    expect(await settingsOf(date)).toMatchObject({ ...strict, admission: 'members' })

    await edit(series, open)
    expect(await settingsOf(date)).toMatchObject({ chathamHouse: true, notesHidden: false, admission: 'members' })
  })

  it('never loosens a date that has topics, but can still tighten it', async () => {
    const series = await aSeries({ ...strict, admission: 'members' })
    const date = await dateAt(0)
    await aTopic(claimOf(olga), date.id)

    for (const admission of ['code', 'guests'] as const) {
      await edit(series, { ...open, admission })
      expect(await settingsOf(date)).toMatchObject({ ...strict, admission: 'members' })
    }

    await edit(series, { admission: 'rsvps' })
    expect(await settingsOf(date)).toMatchObject({ ...strict, admission: 'rsvps' })
  })

  it('counts a topic in an RSVP that is not confirmed yet', async () => {
    const series = await aSeries(strict)
    await aRequest(await dateAt(0), 'ana@example.org', { topic: 'Our outage' })
    await edit(series, open)

    expect(await settingsOf(await dateAt(0))).toMatchObject(strict)
  })

  it('says beforehand how many dates change, and afterwards which differ', async () => {
    const series = await aSeries(strict)
    const date = await dateAt(0)
    await aTopic(claimOf(olga), date.id)

    expect(valued(await previewSeriesEdit(olga, series.id, inputWith({ chathamHouse: false })))).toMatchObject({
      changed: 2,
      emails: 0,
      exceptions: [{ id: date.id, keeps: ['privacy'], ownSettings: ['chathamHouse'] }],
    })

    await edit(series, { chathamHouse: false })
    const { dates } = valued(await getEditableSeries(olga, series.id))
    expect(dates.map(({ event }) => event?.ownSettings)).toEqual([['chathamHouse'], [], []])
  })
})

it('keeps the settings of a series in an export, even if its furthest date is stricter', async () => {
  const { id } = await aSeries({ notesHidden: true })
  await changeOnBoard(await dateAt(2), strict)
  await importIntoEmptySite(await exported())

  expect(await db().series.findUnique({ where: { id } })).toMatchObject({ ...open, notesHidden: true })
})

async function importIntoEmptySite(files: Files) {
  await resetDatabase()
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))
}

async function migrate() {
  const [file = ''] = globSync('prisma/migrations/*_series_privacy/migration.sql')
  const sql = readFileSync(file, 'utf8')
  await db().$executeRawUnsafe(sql.slice(sql.indexOf('WITH sources')))
}

async function importWithoutSettings() {
  const files = await exported()
  const series: Settings[] = JSON.parse(String(files.get('private/series.json')))
  const older = series.map(({ chathamHouse: _rule, notesHidden: _notes, admission: _who, ...rest }) => rest)
  await importIntoEmptySite(new Map(files).set('private/series.json', Buffer.from(JSON.stringify(older))))
}

describe.each([migrate, importWithoutSettings])('a series of an earlier release (%o)', (upgrade) => {
  const rule = { chathamHouse: true }

  it.each<[string, Record<string, Settings>, Settings]>([
    ['nothing of a date in between', { next: strict }, {}],
    ['the settings of its furthest date', { furthest: strict }, strict],
    ['those of a skipped date after that', { skipped: strict }, strict],
    ['those of its last meeting', { held: strict }, strict],
    ['the site’s defaults', { site: strict }, strict],
    [
      'the strictest of each',
      { furthest: { admission: 'code' }, held: { ...rule, admission: 'rsvps' } },
      { ...rule, admission: 'rsvps' },
    ],
    [
      'the furthest date’s, if neither is stricter',
      { furthest: { admission: 'members' }, held: { admission: 'code' } },
      { admission: 'members' },
    ],
  ])('gets %s, and no event changes', async (_what, { site = {}, ...ofDates }, expected) => {
    const { id } = await aSeries({}, { ahead: '4' })
    const dates = { held: await dateAt(0), next: await dateAt(1), furthest: await dateAt(2), skipped: await dateAt(3) }
    for (const [name, date] of Object.entries(dates)) await changeOnBoard(date, ofDates[name] ?? open)
    await db().event.update({ where: { id: dates.held.id }, data: timesIn(-1) })
    await db().event.update({ where: { id: dates.skipped.id }, data: { status: 'draft', skippedFrom: 'published' } })
    await setDefaults(site)

    const select = { chathamHouse: true, notesHidden: true, board: { select: { admission: true } } }
    const readEvents = () => db().event.findMany({ select, orderBy: { startsAt: 'asc' } })
    const before = await readEvents()
    await upgrade()

    expect(await db().series.findUnique({ where: { id } })).toMatchObject({ ...open, ...expected })
    expect(await readEvents()).toEqual(before)
  })
})

it('counts only stricter settings as the own ones of a date from an earlier release', async () => {
  const series = await aSeries()
  const [opened, closed] = [await dateAt(0), await dateAt(1)]
  await aGuest(opened.id, 'Bo')
  await changeOnBoard(closed, { admission: 'rsvps' })
  await db().series.updateMany({ data: { admission: 'code' } })
  await db().$executeRaw`UPDATE "Event" SET "seriesPrivacy" = NULL`

  await edit(series, { admission: 'members' })
  expect([(await settingsOf(opened)).admission, (await settingsOf(closed)).admission]).toEqual(['members', 'rsvps'])
})
