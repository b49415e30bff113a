import { listModeratorEmails } from '#domains/events/store'
import { enqueueMails } from '#domains/mail/outbox'
import * as store from '#domains/notes/store'
import { markChangedItemsTaken, readBoardOffers } from '#domains/notes/store-taken-items'
import { buildNotesDraftMarkdown, closingTextsOf, type DraftTopic, defaultDraftStyle } from '#domains/notes/text/rules'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { deleteVersionsUnlessBeingEdited, saveVersion } from '#domains/site/store-text-versions'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { type Rendered, renderMarkdown, renderMarkdownOrThrow } from '#lib/markdown/render'
import { t } from '#lib/translation/t'
import { followBoardPrivacy } from './commands-keep-private.ts'
import { versionOwnerOf } from './commands-with-history.ts'

/**
 * Drafts the notes from a board that was just closed. If someone has already saved a draft, it is kept, and the editors
 * get an email if the board has new items.
 */
export async function draftNotesFromBoard(boardId: string): Promise<void> {
  await followBoardPrivacy(boardId)
  await transaction(async (tx) => {
    const { meeting, board } = await refreshDraftAndNotify(tx, boardId)
    if (!board || meeting?.notes?.status !== 'draft' || meeting.notes.fromBoard) return

    const { markdown } = meeting.notes
    const offers = await readBoardOffers(tx, boardId, markdown, board)
    if (newOffersOf(markdown, offers).length > 0) await emailNotesReviewRequest(tx, meeting, board, true)
  })
}

/** After a board is changed or reopened: regenerates an unedited draft, and takes what is private out of saved notes. Idempotent. */
export async function updateNotesDraft(boardId: string): Promise<void> {
  await followBoardPrivacy(boardId)
  await transaction((tx) => refreshDraftAndNotify(tx, boardId))
}

/**
 * Regenerates the unedited draft notes of the boards that a renamed person joined. This needs its own job, because a
 * rename changes only the account and causes no board event. Idempotent.
 */
export async function redraftNotesAfterRename(personId: string): Promise<void> {
  const where = { fromBoard: true, event: { board: { participants: { some: { personId } } } } }
  for (const { eventId } of await db().notes.findMany({ where, select: { eventId: true } }))
    await updateNotesDraft(eventId)
}

/** The job that regenerates an unedited draft after a participant's data was deleted. Idempotent. */
export async function redraftAfterDataDeletion(boardId: string): Promise<void> {
  await transaction(async (tx) => {
    const { meeting } = await refreshDraftAndNotify(tx, boardId)
    // Delete earlier versions of the draft, because they still contain the participant's name and text.
    if (meeting?.notes?.fromBoard) await deleteVersionsUnlessBeingEdited(tx, versionOwnerOf(boardId))
  })
}

async function refreshDraftAndNotify(tx: Tx, boardId: string): Promise<DraftRefresh> {
  const refreshed = await regenerateDraft(tx, boardId, false)
  const { meeting, board, written } = refreshed
  // Ask for a review by email only for the first draft. Later drafts replace it without an email.
  if (meeting && board && written === 'first' && board.topics.length > 0)
    await emailNotesReviewRequest(tx, meeting, board, false)
  return refreshed
}

/** Emails organizers and the event’s moderators and note-takers that there are notes to review. */
async function emailNotesReviewRequest(
  tx: Tx,
  { event }: store.EventWithNotes,
  { closedAt }: store.ClosedBoard,
  saved: boolean,
): Promise<void> {
  // Send nothing if the board was closed before the event started.
  if (closedAt && closedAt < new Date(event.startsAt)) return
  const eventId = event.id
  const where = { eventRoles: { some: { eventId, role: 'note-taker' } } }
  const takers = (await tx.person.findMany({ where, select: { email: true } })).map(({ email }) => email)
  const editors = new Set([...(await listOrganizerEmails(tx)), ...(await listModeratorEmails(tx, eventId)), ...takers])
  await enqueueMails(
    tx,
    [...editors].map((to) => ({ kind: 'notes-drafted', to, payload: { eventId, saved } })),
  )
}

// Formats for the draft, each simpler than the last. The next is tried if a draft exceeds the Markdown limits.
const draftStyles = [defaultDraftStyle, ...[36_000, 12_000, 3_000].map((longest) => ({ longest, links: false }))]

const fallbackDraft = () => `*${t('We couldn’t write down what was said here. It’s on the board.')}*\n`

/** If the draft notes exceed the Markdown limits, retries without links and with less text, so it never fails. */
export function renderDraft(topics: readonly DraftTopic[], closing: readonly string[] = []): Rendered {
  for (const style of draftStyles) {
    const draft = renderMarkdown(buildNotesDraftMarkdown(topics, style, closing))
    if (draft.ok) return draft.value
  }
  return renderMarkdownOrThrow(fallbackDraft())
}

/**
 * The result of regenerating a draft. `meeting` is the state before, and `board` is null unless the board is closed.
 * `written` is `first` if the notes had no text yet, and null if nothing was written.
 */
type DraftRefresh = {
  meeting: store.EventWithNotes | null
  board: store.ClosedBoard | null
  written: 'first' | 'later' | null
}

/**
 * Regenerates the draft notes from the closed board, unless someone has saved them. If the board was reopened, the
 * draft is emptied, because it could otherwise keep text that moderators now hide on the board.
 * @param startedByEditor - creates the notes even without a closed board
 */
export async function regenerateDraft(tx: Tx, eventId: string, startedByEditor: boolean): Promise<DraftRefresh> {
  // Lock before reading the board, so that a job with older board data cannot overwrite a newer draft.
  await store.lockNotes(tx, eventId)
  const meeting = await store.readEventWithNotes(tx, { id: eventId })
  const board = meeting?.board === 'closed' ? await store.readBoardNotes(tx, eventId) : null
  const done = (written: DraftRefresh['written']) => ({ meeting, board, written })
  const before = meeting?.notes
  if (before ? !before.fromBoard : !board && !startedByEditor) return done(null)

  const draft = board ? renderDraft(board.topics, closingTextsOf(board)) : renderDraft([])
  if (!before && !(await store.createNotes(tx, eventId, draft))) return regenerateDraft(tx, eventId, startedByEditor)

  if (board) await markChangedItemsTaken(tx, eventId, '', draft.markdown)
  if (!before) return done('first')

  if (!(await store.replaceUntouchedDraft(tx, eventId, draft, await readDatabaseTime(tx)))) return done(null)
  // Keep the previous draft as a version: someone may be editing it, and merging their changes needs it as the base.
  await saveVersion(tx, versionOwnerOf(eventId), before, null)
  return done(before.markdown ? 'later' : 'first')
}
