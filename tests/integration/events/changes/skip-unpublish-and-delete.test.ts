import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { previewDeleteOrUnpublish } from '#domains/events/changes/queries'
import { cancelEvent, deleteDraft, publishEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { getEventsJson, getEventsPage } from '#domains/events/lists/queries'
import { getEvent } from '#domains/events/pages/queries'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { publishSeriesDrafts, restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { deleteSeries, endSeries } from '#domains/events/series/commands-end'
import { getSeriesForOrganizer, previewSeriesEdit, previewSeriesEnd } from '#domains/events/series/queries'
import { importFile } from '#domains/import/run/commands'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { seedEmptySite } from '#domains/sample/seed'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aGuest, aTopic } from '#tests/integration/support/board'
import { exported } from '#tests/integration/support/community'
import { mailbox, queued, tokenIn } from '#tests/integration/support/mails'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { resetDatabase } from '#tests/support/database/database'

const february = '2099-02-12'
const own = { title: 'Guest talk', summary: 'The speaker’s abstract.' }
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })

describe('a skipped date', () => {
  it.each([
    ['true', 'published'],
    ['false', 'draft'],
  ])('comes back with its text, address and status if new events are published: %s', async (publishes, status) => {
    const { olga, id, second, editOne, editAll } = await threeEvents({ publishes })
    await editOne(second, own)
    const { slug } = await read(second)
    valued(await skipSeriesDate(olga, id, february))
    await editAll({ capacity: '7', publishes: String(publishes === 'false') })
    valued(await publishSeriesDrafts(olga, id))
    await createMissingEventsOfAllSeries()
    expect(await getEvent(visitor, slug)).toBeNull()
    valued(await restoreSeriesDate(olga, id, february))
    expect(await read(second)).toMatchObject({ ...own, slug, status, capacity: 7, skippedFrom: null })
  })

  it('is in no list but that of its series, and is not published by itself', async () => {
    const { olga, id, first, editOne } = await threeEvents()
    await editOne(first, own)
    valued(await skipSeriesDate(olga, id, '2099-01-08'))
    const lists = [
      await getEventsPage(olga, 'upcoming', 1),
      await getEventsJson(olga, { limit: 50, cursor: null }),
      await getToDos(olga),
    ]
    expect(JSON.stringify(lists)).not.toContain(first)
    expect(valued(await getSeriesForOrganizer(olga, id)).dates[0]).toMatchObject({
      event: null,
      skippedEvent: { id: first, title: own.title },
    })
    expect(codeOf(await publishEvent(olga, first))).toBe('event-skipped')
  })

  it('moves with its month', async () => {
    const { olga, id, second, editOne, editAll } = await threeEvents()
    await editOne(second, own)
    valued(await skipSeriesDate(olga, id, february))
    await editAll({ repeat: 'third' })
    valued(await restoreSeriesDate(olga, id, '2099-02-19'))
    expect(await db().event.findMany({ where: { date: { startsWith: '2099-02' } } })).toMatchObject([
      { ...own, date: '2099-02-19', status: 'published' },
    ])
  })

  it('keeps a cancellation with its reason', async () => {
    const { olga, id, second } = await threeEvents()
    valued(await cancelEvent(olga, second, 'Snow.'))
    valued(await skipSeriesDate(olga, id, february))
    valued(await restoreSeriesDate(olga, id, february))
    expect(await read(second)).toMatchObject({ status: 'cancelled', cancelReason: 'Snow.' })
  })

  it('holds no seats of regulars, who get them again without an email', async () => {
    const { olga, id, second } = await threeEvents()
    const ana = await aMember('Ana')
    valued(await setOwnRegularStatus(ana, id, 'on'))
    const seats = async () => {
      await runDueJobs()
      return db().rsvp.count({ where: { eventId: second } })
    }
    expect(await seats()).toBe(1)
    valued(await skipSeriesDate(olga, id, february))
    expect(await seats()).toBe(0)
    valued(await restoreSeriesDate(olga, id, february))
    expect(await seats()).toBe(1)
    expect(await queued()).toEqual([`rsvp-confirmed ${ana.email}`])
  })

  it('becomes a plain draft when its series is deleted', async () => {
    const { olga, id, second, editOne } = await threeEvents()
    await editOne(second, own)
    valued(await skipSeriesDate(olga, id, february))
    valued(await deleteSeries(olga, id))
    expect(await db().event.findMany()).toMatchObject([{ ...own, status: 'draft', skippedFrom: null }])
  })
})

describe('the preview of End series', () => {
  const end = { reason: 'Never mind.' }

  it('lists a moved date in its new place', async () => {
    const { olga, id, first } = await threeEvents({ publishes: 'true' })
    const moved = { date: '2099-02-20', startsAt: new Date('2099-02-20T18:00Z'), endsAt: new Date('2099-02-20T19:00Z') }
    await db().event.update({ where: { id: first }, data: moved })

    expect(valued(await previewSeriesEnd(olga, id, end)).changes[0]).toMatch(/February 12.*February 20.*March/s)
  })

  it('calls no skipped date a draft', async () => {
    const { olga, id } = await threeEvents({ publishes: 'true' })
    valued(await skipSeriesDate(olga, id, february))

    expect(valued(await previewSeriesEnd(olga, id, end)).changes.join()).not.toMatch(/draft|February/)
  })
})

describe('an event’s own text', () => {
  it.each([own, { links: 'Slides https://example.org/slides' }])('stops Until and End series: %o', async (text) => {
    const { olga, id, first, second, editOne, editAll } = await threeEvents({ publishes: 'false' })
    await editOne(second, text)
    const until = { publishes: 'false', until: '2099-01-31' }
    expect(valued(await previewSeriesEdit(olga, id, seriesInput(until)))).toMatchObject({ removed: 1, kept: 1 })
    await editAll(until)
    expect((await db().event.findMany({ orderBy: { date: 'asc' } })).map((event) => event.id)).toEqual([first, second])
    const end = { reason: 'Never mind.' }
    expect(valued(await previewSeriesEnd(olga, id, end)).changes.join('\n')).toMatch(
      /deleted:\n.*January.*stay.*February/s,
    )
    valued(await endSeries(olga, id, end))
    expect(await db().event.findMany()).toMatchObject([{ id: second }])
  })

  it('is named before its draft is deleted', async () => {
    const { olga, second, editOne } = await threeEvents({ publishes: 'false' })
    await editOne(second, own)
    expect(valued(await previewDeleteOrUnpublish(olga, await read(second))).effects).toEqual([
      'This also deletes what you added to it: title and summary.',
    ])
    expect(codeOf(await previewDeleteOrUnpublish(visitor, await read(second)))).toBe('organizers-only')
    valued(await deleteDraft(olga, second))
  })
})

it('sends one email to someone with a role at a canceled event and at a deleted draft', async () => {
  const { olga, id, first, second } = await threeEvents({ publishes: 'false' })
  valued(await publishEvent(olga, first))
  const sam = await aMember('Sam')
  await db().eventRole.createMany({
    data: [first, second].map((eventId) => ({ eventId, personId: sam.id, role: 'host' })),
  })
  valued(await endSeries(olga, id, { reason: 'Never mind.' }))
  await runDueJobs()
  expect(await mailbox(sam.email)).toMatchObject([
    { text: expect.stringMatching(/Never mind.*#07.*#08.* won’t take/s) },
  ])
})

it('keeps a skipped event through an export and its import', async () => {
  const { olga, id, second, editOne } = await threeEvents()
  await editOne(second, own)
  valued(await skipSeriesDate(olga, id, february))
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  expect(await read(second)).toMatchObject({ status: 'draft' })
  valued(await restoreSeriesDate(await aMember('Otto', 'organizer'), id, february))
  expect(await read(second)).toMatchObject({ ...own, status: 'published' })
})

describe('invitations that are out', () => {
  async function announced() {
    const series = await threeEvents()
    const sue = await aSubscriber('sue')
    valued(await announceEvent(series.olga, series.second))
    await runDueJobs()
    return { ...series, token: tokenIn((await mailbox(sue.email))[0], 'invitation') }
  }

  it('keep their event on the site', async () => {
    const { olga, id, second, editAll, token } = await announced()
    expect(await previewDeleteOrUnpublish(olga, await read(second))).toMatchObject({
      failure: { message: expect.stringContaining('People were invited') },
    })
    expect(codeOf(await unpublishEvent(olga, second))).toBe('people-come')
    expect(codeOf(await skipSeriesDate(olga, id, february))).toBe('people-come')
    await editAll({ until: '2099-01-31' })
    valued(await deleteSeries(olga, id))
    expect(valued(await getInvitation(visitor, token))).toMatchObject({ closed: null })
  })

  it('keep a draft that an earlier release unpublished', async () => {
    const { olga, id, second, token } = await announced()
    await db().event.update({ where: { id: second }, data: { status: 'draft' } })
    expect(codeOf(await deleteDraft(olga, second))).toBe('people-come')
    valued(await endSeries(olga, id, { reason: 'Never mind.' }))
    valued(await publishEvent(olga, second))
    valued(await getInvitation(visitor, token))
  })

  it('no longer count once the event is over', async () => {
    const { olga, second } = await announced()
    await db().event.update({ where: { id: second }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })
    valued(await unpublishEvent(olga, second))
    valued(await deleteDraft(olga, second))
  })
})

it('is not stopped by people who only joined the board, but by their topics', async () => {
  const { olga, id, first, second } = await threeEvents()
  await aGuest(second)
  valued(await skipSeriesDate(olga, id, february))
  valued(await restoreSeriesDate(olga, id, february))
  valued(await unpublishEvent(olga, second))
  valued(await deleteDraft(olga, second))
  const guest = await aGuest(first)
  await aTopic(guest, first, 'Tea')
  expect(codeOf(await skipSeriesDate(olga, id, '2099-01-08'))).toBe('people-come')
  await db().topic.deleteMany()
  valued(await deleteSeries(olga, id))
  expect(await db().event.count()).toBe(0)
})
