import * as fc from 'fast-check'
import { POST as futureEventsRoute } from '#app/api/future-events/[token]/route'
import { POST as undoRoute } from '#app/api/undo-series/[token]/route'
import { listOccurrences } from '#domains/events/recurrence/store'
import { getFutureEventsOptions } from '#domains/events/regulars/future-events'
import { editSeries } from '#domains/events/series/commands'
import { missingSeriesDatesOf } from '#domains/events/series/commands-create-events'
import { getEditableSeries } from '#domains/events/series/queries'
import { seriesBody } from '#domains/events/series/schema'
import type { SeriesPrivacy } from '#domains/site/rules-inherited-privacy'
import { db } from '#lib/db/client'
import { parse } from '#lib/http/handler/parse-with-schema'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { settle, type UserScene, userStep } from '#tests/season/step'
import { lastToken } from '#tests/season/steps-guests'
import { filledIn } from '#tests/season/steps-organizer'
import { hasActiveRsvp, laptopOf } from '#tests/season/users'
import type { Person, StoredEvent, World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

/** Presses “Save me a seat every time” for the first guest whose link offers it. Returns the token of their Undo. */
async function bookByLink({ world, user, event }: UserScene): Promise<{ person: Person; undo: string } | null> {
  if (!world.workerRuns) return null

  for (const person of world.people) {
    const options = await getFutureEventsOptions(event.id, person.email)
    const token = options.find(({ choice }) => choice === 'series')?.token
    if (!token) continue

    const read = person.inbox.length
    if (!(await post(user, futureEventsRoute, { token }, { choice: 'series' })).ok) return null
    await settle(world)

    const undo = lastToken(person.inbox.slice(read), 'undo-series')
    if (!undo) throw new Breach('Links: booking a series sends an email with Undo', person.name)
    return { person, undo }
  }
  return null
}

const seatsOf = (events: StoredEvent[], person: Person) =>
  events
    .filter((event) => hasActiveRsvp(event, person))
    .map(({ date }) => date)
    .join(', ')

export const book = userStep(
  'PERSON books the series with a guest’s link to EVENT',
  ['stranger'],
  {},
  async (scene) => (await bookByLink(scene)) && ok(null),
)

export const bookAndUndo = userStep(
  'PERSON books the series with a guest’s link to EVENT, and the guest undoes it',
  ['stranger'],
  {},
  async (scene) => {
    const { world } = scene
    const earlier = world.events
    const booked = await bookByLink(scene)
    if (!booked) return null

    const { person, undo } = booked
    valued(await post(laptopOf(world, person), undoRoute, { token: undo }))
    await settle(world)

    const [before, after] = [seatsOf(earlier, person), seatsOf(world.events, person)]
    if (before !== after)
      throw new Breach(
        'Links: Undo gives back exactly the booked seats',
        `${person.name} had ${before}, and has ${after}`,
      )
    return ok(null)
  },
)

/** New privacy gives a board a new version, which must not count as someone using that board. */
async function recordBoardVersions(world: World): Promise<void> {
  for (const { id, version } of await db().board.findMany({ select: { id: true, version: true } })) {
    const meeting = world.meetings.get(id)
    if (meeting?.before?.board) meeting.before = { ...meeting.before, board: { ...meeting.before.board, version } }
  }
}

async function checkNoGaps({ seriesId: id }: World): Promise<void> {
  const series = await db().series.findUniqueOrThrow({ where: { id } })
  const gaps = missingSeriesDatesOf(series, await listOccurrences(db(), id), new Date(), { fillsGaps: true })
  if (gaps.length > 0) throw new Breach('Saving a series fills its gaps', gaps.join(', '))
}

const changeSeries = (words: string, ...changes: Partial<SeriesPrivacy & { repeat: string }>[]) =>
  userStep(words, ['organizer'], { change: fc.constantFrom(...changes) }, async ({ world }, { change }) => {
    const saved = valued(await getEditableSeries(world.organizer, world.seriesId))
    const input = parse(seriesBody, filledIn(saved, change))

    world.choices = { emailInvited: true }
    if (!input.ok) return input

    const edited = await editSeries(world.organizer, world.seriesId, saved.revision, input.value, world.choices)
    // Twice a month, a month has two events, but a week still has one.
    if (change.repeat) world.weekly = true
    await recordBoardVersions(world)
    if (edited.ok) await checkNoGaps(world)
    return edited
  })

export const tighten = changeSeries(
  'The series becomes more private',
  { chathamHouse: true },
  { notesHidden: true },
  { chathamHouse: true, notesHidden: true },
)

export const loosen = changeSeries(
  'The series becomes less private',
  { chathamHouse: false },
  { chathamHouse: false, notesHidden: false },
)

/** For the end of a season, because the other oracles expect that anyone can join. */
export const limitAdmission = changeSeries(
  'The series admits fewer people',
  { admission: 'code' },
  { admission: 'rsvps' },
)

export const admitAnyone = changeSeries('The series admits anyone again', { admission: 'guests' })

export const meetTwiceAMonth = changeSeries(
  'The series now meets twice a month',
  { repeat: 'first-and-third' },
  { repeat: 'second-and-fourth' },
)

export const meetWeekly = changeSeries('The series now meets every week', { repeat: 'weekly' })
