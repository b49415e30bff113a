import type { Root } from 'hast'
import { isPublicEvent } from '#domains/events/rules-status'
import { updateNotesWithHistory } from '#domains/notes/editing/commands-with-history'
import { mayEditNotes } from '#domains/notes/policy'
import { type EventWithNotes, lockNotes, readEventWithNotes } from '#domains/notes/store'
import { actionWordsSqlPattern } from '#domains/notes/text/rules-headings'
import type { Phrase } from '#domains/notes/text/rules-text-matching'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { type Outcome, withoutHiddenTopic } from '#domains/notes/topics/view-outcomes'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { lruCache } from '#lib/lru'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { renderMarkdown } from '#lib/markdown/render'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { type ActionChange, type OpenAction, withActionDone } from './rules.ts'

const noSuchAction = () =>
  fail('not-found', 'no-such-action', t('That action is no longer in the notes. Reload the page.'))

/** Marks an action item in the notes as done or as open again. Idempotent. */
export async function setActionDone(actor: Actor, { eventId, text, topic, done }: ActionChange): Promise<Result<null>> {
  return transaction(async (tx) => {
    await lockNotes(tx, eventId)
    const meeting = await readEventWithNotes(tx, { id: eventId })
    if (!meeting?.notes) return noSuchAction()
    if (!(await maySetActionDone(tx, actor, meeting)))
      return fail('forbidden', 'not-your-notes', t('Only organizers and moderators check off actions.'))
    const markdown = withoutHiddenComments(meeting.notes)
    const changed = withActionDone(markdown, text, done, topic)
    if (changed === null) return noSuchAction()
    if (changed === markdown) return ok(null)
    const rendered = renderMarkdown(changed)
    if (!rendered.ok) return rendered
    const change = { text: rendered.value, now: await readDatabaseTime(tx) }
    await updateNotesWithHistory(tx, eventId, meeting.notes, change, actor.kind === 'member' ? actor.id : null)
    await recordAuditEntry(tx, actor, {
      act: done ? 'action-done' : 'action-reopened',
      subject: 'notes',
      subjectId: eventId,
    })
    return ok(null)
  })
}

async function maySetActionDone(tx: Tx, actor: Actor, meeting: EventWithNotes): Promise<boolean> {
  if (mayEditNotes(actor, meeting)) return true
  if (actor.kind !== 'member' || meeting.notes?.status !== 'published' || !isPublicEvent(meeting.event)) return false
  return moderatesLaterEvent(tx, actor.id, meeting.event.id)
}

const maxActions = 50

// Caches the open action items of notes. Every board visit reads the same few notes, and parsing them would cost more
// than the rest of the page.
const parsed = lruCache<Outcome[]>(200)

function openActionsIn(markdown: string, hidden: readonly Phrase[]): Outcome[] {
  const open = parsed(markdown, () => findActionItems(markdown).filter(({ done }) => !done))
  const shown = open.map((action) => withoutHiddenTopic(action, hidden))
  return [...new Map(shown.map((action) => [JSON.stringify(action), action])).values()]
}

/** `forEventId` leaves out the series that keep their actions from that event. */
type NotesFilter = { before: Date; withDrafts: boolean; forEventId: string | null }

async function listOpenActions(filter: NotesFilter): Promise<OpenAction[]> {
  const notes = await readRecentNotes(db(), filter)
  return notes
    .flatMap(({ markdown, tree, hidden, ...event }) =>
      openActionsIn(tree ? withoutHiddenComments({ markdown, tree }) : markdown, hidden).map((action) => ({
        ...action,
        event,
      })),
    )
    .slice(0, maxActions)
}

/** The open actions of the last year, latest event first. Organizers also get those of drafts. */
export async function getOpenActions(actor: Actor): Promise<OpenAction[]> {
  return listOpenActions({ before: new Date(), withDrafts: isOrganizer(actor), forEventId: null })
}

/** The open actions to show on an event's board: those in published notes of the 12 months before the event. */
export async function getActionsForBoard({ id, startsAt }: { id: string; startsAt: string }): Promise<OpenAction[]> {
  return listOpenActions({ before: new Date(startsAt), withDrafts: false, forEventId: id })
}

/** The most notes to search for open action items: enough for a year of weekly events. */
const maxNotes = 53

/**
 * The notes of the 12 months before `before` that may have action items, latest first. The rendered `tree` is large and
 * only serves to detect hidden comments, so it is null if the Markdown has no comment syntax.
 */
async function readRecentNotes(
  tx: Tx,
  { before, withDrafts, forEventId }: NotesFilter,
): Promise<(OpenAction['event'] & { markdown: string; tree: Root | null; hidden: Phrase[] })[]> {
  return tx.$queryRaw`
    SELECT e."id", e."slug", e."title", e."date", n."markdown", CASE WHEN n."markdown" ~ '<!--|]: ' THEN n."tree" END AS "tree",
      search_hidden_phrases(e."id") AS "hidden"
    FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id"
    WHERE event_is_published(e) AND e."startsAt" < ${before} AND e."startsAt" > ${before}::timestamptz - interval '1 year'
      AND (${withDrafts} OR n."status" = 'published') AND (n."markdown" LIKE '%[ ]%' OR n."markdown" ~* ${actionWordsSqlPattern})
      AND NOT EXISTS (SELECT FROM series_apart_from(${forEventId}::uuid) apart WHERE apart = e."seriesId")
    ORDER BY e."startsAt" DESC, e."id" LIMIT ${maxNotes}`
}

/** Whether the person moderates a later event whose board shows the action items of this one, and so may check them off. */
async function moderatesLaterEvent(tx: Tx, personId: string, eventId: string): Promise<boolean> {
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" e JOIN "Event" later ON later."startsAt" > e."startsAt" JOIN "EventModerator" m ON m."eventId" = later."id"
     WHERE e."id" = ${eventId}::uuid AND m."personId" = ${personId}::uuid AND event_is_published(later)
       AND NOT EXISTS (SELECT FROM series_apart_from(later."id") apart WHERE apart = e."seriesId") LIMIT 1`
  return found.length > 0
}
