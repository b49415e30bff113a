import { hiddenText } from '#domains/board/view/hidden-texts'
import { listUnannouncedEvents } from '#domains/events/invitations/store'
import { requestNotesAfterNo } from '#domains/events/invitations/store-cant-make-it'
import { correctedInstantsOf } from '#domains/events/rules-corrected-times'
import { isReminderDue, reminders } from '#domains/events/rules-reminders'
import { isPublicEvent } from '#domains/events/rules-status'
import type { Lists, RecordOf } from '#domains/export/community/schema'
import { fillInTakenItems } from '#domains/notes/store-taken-items'
import { syncNotesTopics } from '#domains/notes/topics/store'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import { newId, newShortCode } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { renderExportedText, toRowBatches } from './render-exported-text.ts'
import { withUniqueSlugs } from './rules.ts'
import { insertRows, readJoinCodes, readPersonIds, readSeriesIds, readSlugs } from './store.ts'

// Not translated: exports that have no `takenBack` mark such a topic only by this title.
const legacyTakenBackTitle = 'Taken back by its author'

// Not translated in this file: the names of SQL tables.

/** Writes new series and events, with their notes, guests and boards. */
export async function writeEvents(tx: Tx, lists: Lists, advance: (count: number) => void): Promise<void> {
  await insertRows(tx, { Venue: lists.venues, Series: lists.series })
  const [series, taken] = [await readSeriesIds(tx), await readSlugs(tx, 'Event', 'FormerSlug')]
  const boards = new Map(lists.boards.map((board) => [board.eventId, board]))
  const eventRow = ({ formerSlugs: _slugs, boundLinks: _links, overAt: _over, ...event }: RecordOf<'events'>) => ({
    ...event,
    ...privacySettingsOf(event, boards.get(event.id)),
    summaryTree: renderExportedText(event.summary, 'event').tree,
    ...(!series.has(event.seriesId ?? '') && { seriesId: null, skippedFrom: null }),
    ...(isPublicEvent(event) && { skippedFrom: null }),
  })
  for await (const rows of toRowBatches(withUniqueSlugs(lists.events, taken), eventRow, advance))
    await insertRows(tx, { Event: rows })
  const former = lists.events.flatMap(({ id, formerSlugs }) => formerSlugs.map((slug) => ({ slug, eventId: id })))
  await insertRows(tx, { FormerSlug: former.filter(({ slug }) => !taken.has(slug)) })
  const notesRow = ({ boundLinks: _links, ...notes }: RecordOf<'notes'>) => ({
    ...notes,
    ...renderExportedText(notes.markdown, 'event'),
  })
  for await (const rows of toRowBatches(lists.notes, notesRow, advance)) {
    const topics = rows.flatMap(({ eventId, topics }) =>
      topics.map((topic, position) => ({ ...topic, eventId, position })),
    )
    await insertRows(tx, { Notes: rows.map(({ topics: _topics, ...notes }) => notes), NotesTopic: topics })
    for (const row of rows) await syncNotesTopics(tx, row.eventId, row)
  }
  const now = await readDatabaseTime(tx)
  await writeGuests(tx, lists, now)
  await writeInvitations(tx, lists)
  await requestNotesAfterNo(tx, eventsWithNotesToCome(lists, now))
  await markEventsAnnounced(tx, lists, now)
  await writeBoards(tx, lists, now)
  await writeBoardReaders(tx, lists.boards, now)
  await fillInTakenItems(
    tx,
    lists.notes.map(({ eventId }) => eventId),
  )
  await restorePrivacySettings(tx, lists.boards)
  await restoreExtraTime(tx, lists.events)
  if (lists.events.some(hasOutdatedInstants)) await enqueueJob(tx, 'correct-times', {}, { key: 'correct-times' })
}

function hasOutdatedInstants(event: RecordOf<'events'>): boolean {
  return correctedInstantsOf({ ...event, startsAt: new Date(event.startsAt), endsAt: new Date(event.endsAt) }) !== null
}

/** Stores each end that wasn't as planned, since a board doesn't tell how long it ran over. The trigger needs the boards first. */
async function restoreExtraTime(tx: Tx, events: Lists['events']): Promise<void> {
  for (const { id, endsAt, overAt } of events)
    if (overAt && overAt !== endsAt) await tx.event.updateMany({ where: { id }, data: { overAt: new Date(overAt) } })
}

/**
 * An exported event's privacy settings. Version 0.3.0 exported them with the board, and had no `checkInsRead`. Checking
 * in gave no access to a board's notes in that version, so the setting defaults to false for an event with a board.
 */
function privacySettingsOf(
  event: Omit<RecordOf<'events'>, 'formerSlugs' | 'boundLinks'>,
  board: RecordOf<'boards'> | undefined,
) {
  const { chathamHouse = false, notesHidden = false } = board ?? event
  return { chathamHouse, notesHidden, checkInsRead: event.checkInsRead ?? !board }
}

/**
 * Turns off the privacy settings that were off in the export, for events with a board. A trigger
 * (prisma/sql/privacy.sql) may have turned them on, since it applies this site's defaults to each inserted event.
 */
async function restorePrivacySettings(tx: Tx, boards: Lists['boards']): Promise<void> {
  for (const setting of ['chathamHouse', 'notesHidden'] as const) {
    const ids = boards.filter((board) => !board[setting]).map(({ eventId }) => eventId)
    await tx.event.updateMany({ where: { id: { in: ids }, [setting]: true }, data: { [setting]: false } })
  }
}

async function writeGuests(tx: Tx, lists: Lists, now: Date): Promise<void> {
  const ids = await readPersonIds(tx)
  // Skip people who were deleted after an earlier import, and so have no id.
  const withIds = <Row extends { email: string }>(rows: readonly Row[]) =>
    rows.flatMap(({ email, ...row }) => (ids.has(email) ? { ...row, personId: ids.get(email) } : []))
  const starts = new Map(lists.events.map(({ id, startsAt }) => [id, new Date(startsAt)]))
  // Mark reminders that are already due as sent, since the site that made the export was responsible for them.
  const reminded = (startsAt = now) =>
    Object.fromEntries(reminders.map((one) => [`${one}Reminder`, isReminderDue(one, startsAt, now) ? startsAt : null]))
  await insertRows(tx, {
    Rsvp: withIds(lists.rsvps.map((rsvp) => ({ ...rsvp, ...reminded(starts.get(rsvp.eventId)) }))),
    WalkIn: lists['walk-ins'],
    EventModerator: withIds(lists.moderators),
    EventRole: withIds(lists.roles),
    SeriesRegular: withIds(lists.regulars),
    StoppedSeries: lists['stopped-series'],
  })
  // Schedule the job that frees a seat when its waitlist offer expires. The job reschedules itself for later offers.
  const offers = lists.rsvps.flatMap(({ eventId, offeredUntil }) =>
    offeredUntil ? { eventId, runAt: new Date(offeredUntil) } : [],
  )
  for (const { eventId, runAt } of offers.toSorted((one, other) => +other.runAt - +one.runAt))
    await enqueueJob(tx, 'reconcile-seats', { eventId }, { key: `seats:${eventId}`, runAt })
}

/** Earlier exports name invitations only in `invitedTo`. If both lists have one, the first row is kept. */
async function writeInvitations(tx: Tx, { events, invitations, subscribers }: Lists): Promise<void> {
  const eventIds = new Set(events.map(({ id }) => id))
  const announced = subscribers.flatMap(({ email, invitedTo }) =>
    invitedTo.filter((id) => eventIds.has(id)).map((eventId) => ({ eventId, email, announced: true })),
  )

  await insertRows(tx, { Invitation: invitations })
  await insertRows(tx, { Invitation: announced })
}

/** The ids of the events whose notes can't have been emailed yet. */
function eventsWithNotesToCome({ events, notes }: Lists, now: Date): string[] {
  const published = new Set(notes.filter(({ status }) => status === 'published').map(({ eventId }) => eventId))

  return events.filter(({ id, startsAt }) => !published.has(id) || new Date(startsAt) > now).map(({ id }) => id)
}

/** Marks events as announced if their invitation was sent or is due, so that the import triggers no invitations. */
async function markEventsAnnounced(tx: Tx, { events, subscribers }: Lists, now: Date): Promise<void> {
  const invitations = subscribers.flatMap(({ invitedTo }) => invitedTo)
  const invited = Map.groupBy(invitations, (eventId) => eventId)
  const due = new Set((await listUnannouncedEvents(tx)).filter((event) => event.due).map(({ id }) => id))
  const announced = events.filter(({ id }) => invited.has(id) || due.has(id))
  await insertRows(tx, {
    Announcement: announced.map(({ id }) => ({ eventId: id, mailed: invited.get(id)?.length ?? 0, finishedAt: now })),
  })
}

/**
 * Inserts the boards. An export has no participants, so one nameless participant owns all topics, notes and votes. More
 * nameless participants are added to preserve the attendance count.
 */
async function writeBoards(tx: Tx, { boards, topics, 'board-notes': lines }: Lists, now: Date): Promise<void> {
  const authorId = newId()
  const onBoard = <Row extends { eventId: string }>({ eventId, ...row }: Row) => ({
    ...row,
    boardId: eventId,
    authorId,
  })
  const codes = await readJoinCodes(tx)
  const newUniqueJoinCode = (): string => {
    const code = newShortCode()
    if (codes.has(code)) return newUniqueJoinCode()
    codes.add(code)
    return code
  }
  const used = [...new Set([...topics, ...lines].map(({ eventId }) => eventId))]
  const nameless = { name: '', joinedAt: now, removedAt: now }
  const voted = topics.filter(({ votes }) => votes > 0)
  await insertRows(tx, {
    Board: boards.map(
      ({ eventId, chathamHouse: _rule, notesHidden: _private, came: _came, readers: _readers, ...board }) => ({
        id: eventId,
        joinCode: newUniqueJoinCode(),
        ...board,
      }),
    ),
    Participant: [
      ...used.map((boardId) => ({ ...nameless, boardId, id: authorId, attended: false })),
      ...boards.flatMap(({ eventId: boardId, came }) =>
        Array.from({ length: came ?? 0 }, () => ({ ...nameless, boardId, id: newId(), attended: true })),
      ),
    ],
    // Exports of version 0.3.0 lack `takenBack`, so recognize a withdrawn topic by its placeholder title.
    Topic: topics.map(({ votes: _votes, takenBack, ...topic }) =>
      onBoard({
        ...topic,
        ...(topic.hidden && { title: hiddenText() }),
        takenBack: takenBack ?? (topic.title === legacyTakenBackTitle && topic.details === ''),
      }),
    ),
    Vote: voted.map(({ eventId, id, votes }) => ({ boardId: eventId, topicId: id, participantId: authorId, votes })),
    Line: lines.map(onBoard),
  })
}

/** They get `attendedEarly`, which opens the notes and is in no count: `came` has them already. */
async function writeBoardReaders(tx: Tx, boards: Lists['boards'], now: Date): Promise<void> {
  const ids = await readPersonIds(tx)
  const reader = { name: '', joinedAt: now, attendedEarly: true, letIn: true }

  await insertRows(tx, {
    Participant: boards.flatMap(({ eventId: boardId, readers }) =>
      readers.flatMap((email) => (ids.has(email) ? { ...reader, boardId, id: newId(), personId: ids.get(email) } : [])),
    ),
  })
}
