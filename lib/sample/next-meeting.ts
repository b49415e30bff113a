import { people } from '#prisma/seed/people'
import { topics } from '#prisma/seed/topics'
import { runOnBoard } from '../board/write/batch.ts'
import type { Ledger } from '../board/write/ledger.ts'
import { dayOf } from '../dates.ts'
import { clockTimestamp, type Tx, transaction } from '../db/client.ts'
import type { Series } from '../db/generated/client.ts'
import { env } from '../env.ts'
import { mergeSettings } from '../events/rules-row.ts'
import { fillSeries, upcomingDays } from '../events/series/commands-occurrences.ts'
import { createSeries, lockWhole } from '../events/series/store.ts'
import { createRsvps } from '../events/store.ts'
import { newId } from '../ids.ts'
import { mustRender } from '../markdown/render.ts'
import { readSite } from '../site/store.ts'
import { type Member, runAs } from './played-board.ts'
import * as store from './store.ts'

const timeZone = 'America/Los_Angeles'

/** The id of the sample's series, the same on each site, so that it is created once. */
const seriesId = '2b1f4c60-6c1e-4d0e-9c0a-5f0c6e7a4d21'

const summary = `One hour, no agenda. Add a topic here or at the table, then vote: the topic with the most votes goes first, five \
minutes each.

The board is already open.`

// Sample people who are going and propose the topics. The others have no RSVP, so that visitors can try it.
const guests = people.slice(0, 4)

/** The topics that each of them has already voted for, by index. */
const earlyVotes = [[2, 4], [0, 2], [0, 3, 4], [0]]

/** The minimum notice for a new event, so that it does not begin while someone tries the site. */
const noticeMs = 86_400_000

/**
 * Creates the sample community's next event if none is planned, by its series: second Thursdays, 18:00 to 19:00 Pacific. The
 * event gets some RSVPs and a board that collects topics. Idempotent. Does nothing in production or without the sample.
 */
export async function ensureNextMeeting(now: Date = new Date()): Promise<void> {
  if (env().mode !== 'local') return
  await transaction(async (tx) => {
    await store.lockSite(tx)
    if ((await readSite(tx))?.stage !== 'sample' || (await store.isMeetingAhead(tx, now))) return
    const soonest = new Date(now.getTime() + noticeMs)
    const series = (await lockWhole(tx, seriesId))?.series ?? (await startSeries(tx, soonest))
    const [eventId] = await fillSeries(tx, series, soonest)
    if (!eventId) return
    const members = await store.findPeople(
      tx,
      guests.map((person) => person.email),
    )
    const at = await clockTimestamp(tx)
    // The series took `soonest` for the current time.
    await store.setUpdatedAt(tx, eventId, at)
    const seat = { eventId, status: 'going', sequence: 0, now: at } as const
    await createRsvps(
      tx,
      members.map(({ id: personId }) => ({ ...seat, id: newId(), personId })),
    )
    if (members.length > 0) await runOnBoard(tx, eventId, [], (ledger) => fillBoard(ledger, members))
  })
}

/** Creates the sample's series, from the first second Thursday that starts after `soonest`. */
async function startSeries(tx: Tx, soonest: Date): Promise<Series> {
  const title = 'Distributed Systems Chat #'
  const number = String((await store.countMeetings(tx, title)) + 1).padStart(2, '0')
  const when = { rule: 'FREQ=MONTHLY;BYDAY=2TH', startTime: '18:00', endTime: '19:00', timeZone }
  const firstDate = dayOf(soonest, timeZone)
  const [first] = upcomingDays({ ...when, firstDate }, soonest)
  return createSeries(tx, {
    id: seriesId,
    title: title + number,
    summary: mustRender(summary).markdown,
    mode: 'online',
    ...when,
    firstDate: first?.date ?? firstDate,
    fromDate: firstDate,
    place: null,
    joinUrl: 'https://meet.example.org/coffee-chat',
    capacity: 20,
    ...mergeSettings({ mode: 'online' }),
    ahead: 1,
    inviteDays: null,
    publishes: true,
  })
}

/** Adds the sample's topics and a few early votes, as regular board commands. */
function fillBoard(ledger: Ledger, members: readonly Member[]): void {
  const ids = topics.map((topic, at) => {
    const member = members[at % members.length]
    return member && runAs(ledger, member, { type: 'propose', ...topic })
  })
  const { votesEach } = ledger.board.settings
  if (!ledger.board.voting) return
  for (const [at, member] of members.entries())
    for (const topic of earlyVotes[at]?.slice(0, votesEach) ?? [])
      runAs(ledger, member, { type: 'vote', topicId: ids[topic] })
}
