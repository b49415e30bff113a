import { text as textOf } from 'node:stream/consumers'
import type { Claim } from '#domains/board/context/guest-cookie'
import { type BoardPage, getBoard } from '#domains/board/queries'
import { getEarlierTopics } from '#domains/board/queries-carry-over'
import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { getPublicCalendar } from '#domains/events/calendar/feeds'
import { getCheckInList, getWalkIns } from '#domains/events/check-in/queries'
import { getAllGuests, getAttendanceSoFar, getLatestGuests } from '#domains/events/guests/queries'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { getEventRoles } from '#domains/events/roles/queries'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { writeExportFiles } from '#domains/export/community/commands'
import { getBoardExportFile, getGuestListCsv } from '#domains/export/queries'
import { getFeed, getSitemap } from '#domains/feeds/queries'
import { getActionsForBoard } from '#domains/notes/action-items/action-items'
import { getBoardPrivacyInfo } from '#domains/notes/board-privacy'
import { getTextHistory, getTextVersion } from '#domains/notes/editing/autosave-and-history'
import { getCarryOversAndLastHighlights } from '#domains/notes/highlights/queries-from-earlier-events'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { getPastMeetingsPage } from '#domains/notes/queries-list'
import { getNeighborMeetings } from '#domains/notes/queries-neighbors'
import { getOtherDiscussions } from '#domains/notes/topics/queries-other-discussions'
import { getFrequentTopics } from '#domains/notes/topics/queries-similar-topics'
import { getOwnData } from '#domains/privacy/queries'
import { getLibraryFirstPage } from '#domains/resources/first-page'
import { searchSite } from '#domains/search/queries'
import type { Actor } from '#lib/auth/actor'
import type { Result } from '#lib/result'
import { claimOf } from '#tests/season/browser'
import type { Mail } from '#tests/season/inbox'
import { type Standing, standingOf } from '#tests/season/standing'
import { actorOf, organizerName, type User, visitorName } from '#tests/season/users'
import { isQuiet, type Person, type StoredEvent, type World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

// What people can read: the results of the queries that pages and routes call, exports, search, feeds and emails.

/** What one user got from one source. Names in it can come from the events in `about`. */
export type Reading = { user: User; source: string; event?: StoredEvent; about: StoredEvent[]; value: unknown }

type Reader = { actor: Actor; claim: Claim; event: StoredEvent }

type Source = {
  read: (reader: Reader) => Promise<unknown>
  /** Of users who are alike in these, only one reads it. */
  differsBy: (keyof Standing)[]
  /** Who also reads it after ordinary steps. */
  often?: (is: Standing, event: StoredEvent) => boolean
  /** Reading would create the board. */
  needsBoard?: true
  /** It has the draft of the notes, which is behind while the worker is stopped. */
  needsWorker?: true
  /** It shows other events than its own. */
  aboutOthers?: true
}

export const board = 'the board'
export const eventPage = 'the event’s page'
export const editor = 'the notes editor'

const onTheBoard: Source['differsBy'] = ['appointed', 'moderator', 'onBoard', 'tookPart', 'ofTheRoom']
const amongEditors: Source['differsBy'] = ['organizer', 'appointed', 'editor']
const amongHosts: Source['differsBy'] = ['organizer', 'appointed', 'host']

/** What belongs to one event. */
const sources: Record<string, Source> = {
  [board]: {
    read: ({ claim, event }) => getBoard(claim, event.id),
    differsBy: onTheBoard,
    often: () => true,
    needsBoard: true,
  },
  'the board’s earlier topics': {
    read: ({ claim, event }) => getEarlierTopics(claim, event.id),
    differsBy: onTheBoard,
    often: (is, event) => is.onBoard && event.board?.stage === 'before',
    needsBoard: true,
    aboutOthers: true,
  },
  'the board’s export': {
    read: async ({ claim, event }) => {
      const [json, markdown] = await Promise.all([
        getBoardExportFile(claim, event.id, 'json'),
        getBoardExportFile(claim, event.id, 'md'),
      ])
      return [json.ok && JSON.parse(json.value.text), markdown]
    },
    differsBy: ['moderator', 'onBoard', 'tookPart', 'ofTheRoom'],
    needsBoard: true,
  },
  [eventPage]: {
    read: ({ actor, event }) =>
      Promise.all([
        getEvent(actor, event.slug),
        getTopicsAndGuests(actor, event.id),
        getEventRoles(actor, event.id),
        getCarryOversAndLastHighlights(event.id),
        getFrequentTopics(event.id),
        getActionsForBoard({ id: event.id, startsAt: event.startsAt.toISOString() }),
      ]),
    differsBy: ['appointed'],
  },
  'the page of the notes': {
    read: async ({ actor, event }) => {
      const notes = await getNotes(actor, event.slug)
      if (!notes) return null

      const { earlier, later } = await getOtherDiscussions({ id: event.id, day: event.date }, notes.tree)
      return [notes, [...earlier, ...later], await getNeighborMeetings(event.id)]
    },
    differsBy: ['appointed', 'editor'],
    needsWorker: true,
  },
  [editor]: {
    read: ({ actor, event }) => getNotesForEditor(actor, event.id),
    differsBy: amongEditors,
    often: (is, event) => is.editor && event.notes !== null,
    needsWorker: true,
  },
  'the names that the notes editor marks': {
    read: ({ actor, event }) => getBoardPrivacyInfo(actor, event.id),
    differsBy: amongEditors,
  },
  'the versions of the notes': {
    read: async ({ actor, event }) => {
      const ref = { textKind: 'notes', textId: event.id } as const
      const { versions } = await getTextHistory(actor, ref)
      return Promise.all(versions.map(({ id }) => getTextVersion(actor, ref, id)))
    },
    differsBy: ['appointed', 'editor'],
    needsWorker: true,
  },
  'the event’s overview': {
    read: ({ actor, event }) =>
      Promise.all([getEventWithGuestCounts(actor, event.id), getLatestGuests(actor, event.id)]),
    differsBy: amongHosts,
  },
  'the guest list': {
    read: ({ actor, event }) =>
      Promise.all([
        getAllGuests(actor, event.id),
        getAttendanceSoFar(actor, event.id),
        getWalkIns(actor, event.id),
        getGuestListCsv(actor, event.id),
      ]),
    differsBy: amongHosts,
  },
  'the check-in page': { read: ({ actor, event }) => getCheckInList(actor, event.id), differsBy: amongHosts },
}

/** What people read of an event: everything, or only what is read often. */
export async function readEvent(
  world: World,
  event: StoredEvent,
  actor: User | undefined,
  everything: boolean,
): Promise<Reading[]> {
  const others = world.events.filter((one) => one !== event)
  const users = world.users
    .filter(({ deleted }) => !deleted)
    .toSorted((a, b) => Number(b === actor) - Number(a === actor))
    .map((user) => ({ user, is: standingOf(world, event, user) }))
  const readings = Object.entries(sources).flatMap(([source, { read, differsBy, often, ...rules }]) => {
    if ((rules.needsBoard && !event.board) || (rules.needsWorker && !world.workerRuns)) return []
    const readers = users.filter(({ is }) => everything || often?.(is, event))
    const alike = Map.groupBy(readers, ({ user, is }) =>
      everything && source === board ? user : differsBy.map((key) => is[key]).join(),
    )
    return [...alike.values()]
      .flatMap((group) => group.slice(0, 1))
      .map(async ({ user }) => {
        const value = await read({ actor: actorOf(user), claim: await claimOf(user, event), event })
        return { user, source, event, about: rules.aboutOthers ? others : [event], value }
      })
  })
  return Promise.all(readings)
}

/** What the browsers that a link has admitted read of a board, also after their seat has ended. */
export async function readWithSeats(world: World, event: StoredEvent, everything: boolean): Promise<Reading[]> {
  const others = world.events.filter((one) => one !== event)
  const users = world.linkUsers.filter(({ link }) => link.admittedTo.has(event.id))
  const readings = Object.entries(sources)
    .filter(([source, { needsBoard }]) => (everything ? needsBoard : source === board))
    .flatMap(([source, { read, aboutOthers }]) =>
      users.map(async (user) => {
        const value = await read({ actor: actorOf(user), claim: await claimOf(user, event), event })
        return { user, source, event, about: aboutOthers ? others : [event], value }
      }),
    )
  return Promise.all(readings)
}

/** What belongs to no single event. */
export async function readSite(world: World): Promise<Reading[]> {
  const files = await readExport()
  const readings = world.users.flatMap((user) => {
    const actor = actorOf(user)
    const values: Record<string, unknown> = {
      ...(user.name === visitorName && {
        'the feeds': Promise.all([
          getFeed(),
          getSitemap(),
          getPublicCalendar(),
          getPastMeetingsPage(1),
          getLibraryFirstPage(),
        ]),
        'the public part of the export': files.public,
      }),
      ...(user.name === organizerName && world.workerRuns && { 'the private part of the export': files.private }),
      ...((user.name === visitorName || user.account === world.people[0]) && { 'the search': search(world, actor) }),
      ...(user.account === world.people.findLast((one) => !isQuiet(one)) && { 'their own data': getOwnData(actor) }),
      ...(user.forwarded && { 'a forwarded invitation': getInvitation(actor, user.forwarded.token) }),
    }
    return Object.entries(values).map(async ([source, value]) => ({
      user,
      source,
      about: world.events,
      value: await value,
    }))
  })
  return Promise.all(readings)
}

async function readExport(): Promise<{ public: string[]; private: string[] }> {
  const files = { public: [] as string[], private: [] as string[] }
  await writeExportFiles(async ({ path, content }) => {
    if (content instanceof Uint8Array) return
    files[path.startsWith('private/') ? 'private' : 'public'].push(
      typeof content === 'string' ? content : await textOf(content),
    )
  })
  return files
}

/** Searches for the latest text of each kind. Leaves out `missing`, which repeats what was typed. */
function search(world: World, actor: Actor): Promise<unknown> {
  const latest = ['topic', 'note', 'notes'].flatMap((kind) => world.words.findLast((word) => word.kind === kind) ?? [])
  return Promise.all(
    latest.map(async ({ text }) =>
      valued(await searchSite(actor, text)).results.map((found) => ({ ...found, missing: [] })),
    ),
  )
}

export function readMail(world: World, person: Person, mail: Mail): Reading[] {
  const value = [mail.subject, mail.text, ...mail.entries.map(({ text }) => text)]
  return world.users
    .filter(({ account }) => account === person)
    .map((user) => ({ user, source: `the email ${mail.kind}`, about: world.events, value }))
}

/** The boards among these readings, with their readers. */
export function boardsIn(readings: Reading[]): { user: User; event: StoredEvent; page: BoardPage }[] {
  return readings.flatMap(({ user, source, event, value }) =>
    source === board && event ? [{ user, event, page: valued(value as Result<BoardPage>) }] : [],
  )
}
