import { notesEmailWaitMs } from '#domains/events/notes-recipients/rules'
import { addSubscribers } from '#domains/events/notes-recipients/store-added-subscribers'
import { noSuchEvent } from '#domains/events/rules'
import { lockEvent } from '#domains/events/store'
import { saveBoardPrivacy } from '#domains/notes/board-privacy'
import { scheduleThankYouEmails } from '#domains/notes/emails/commands'
import { rememberOwnerNames } from '#domains/notes/owner-names'
import { mayEditNotes, mayPublishNotes } from '#domains/notes/policy'
import { checkMayEditNotes } from '#domains/notes/queries-edit-permission'
import type { NotesInput } from '#domains/notes/schema'
import * as store from '#domains/notes/store'
import { markItemsTaken } from '#domains/notes/store-taken-items'
import { checkMayStartNotes } from '#domains/notes/text/rules-start-and-publish'
import type { NotesExtras, NotesVisibility } from '#domains/notes/view'
import { readPictureSizes } from '#domains/site/pictures/store'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { isId } from '#lib/ids'
import { pictureIdOf } from '#lib/markdown/links'
import { type Rendered, renderMarkdown } from '#lib/markdown/render'
import { editConflict, fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { regenerateDraft } from './commands-draft-from-board.ts'
import { updateNotesWithHistory } from './commands-with-history.ts'
import { checkNothingUnpublishable, withoutWhatBoardHides } from './queries-private-text.ts'
import { readChoiceScope, recordTakingBack } from './readers-choice.ts'
import {
  checkMayWriteNotes,
  checkNotChangedMeanwhile,
  checkReadersAreAsSeen,
  checkTextFitsReaders,
  type Intent,
  invalidText,
  notPublished,
  onlyOrganizersShare,
} from './rules-saving.ts'

const noNotes = () => fail('not-found', 'no-notes', t('This event has no notes yet.'))

async function loadEventForEditor(tx: Tx, actor: Actor, eventId: string): Promise<Result<store.EventWithNotes>> {
  const meeting = isId(eventId) ? await store.readEventWithNotes(tx, { id: eventId }) : null
  if (!meeting) return noSuchEvent()
  const allowed = await checkMayEditNotes(tx, actor, meeting)
  return allowed.ok ? ok(meeting) : allowed
}

export async function loadNotesForEditor(
  tx: Tx,
  actor: Actor,
  eventId: string,
): Promise<Result<store.EventWithExistingNotes>> {
  const meeting = await loadEventForEditor(tx, actor, eventId)
  if (!meeting.ok) return meeting
  const { notes } = meeting.value
  return notes ? ok({ ...meeting.value, notes }) : noNotes()
}

/** Changing the notes' status or the board's privacy also writes to the event. Locking it first avoids deadlocks. */
export async function lockEventBeforeNotes(tx: Tx, eventId: string): Promise<void> {
  if (isId(eventId)) await lockEvent(tx, eventId)
}

/** Starts the notes of an event, from its closed board or empty. Idempotent. */
export async function startNotes(actor: Actor, eventId: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const meeting = await loadEventForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting
    const { event, board } = meeting.value
    const state = { startsAt: new Date(event.startsAt), status: event.status, board }
    const start = checkMayStartNotes(state, await readDatabaseTime(tx))
    if (!start.ok) return start
    if ((await regenerateDraft(tx, eventId, true)).written)
      await recordAuditEntry(tx, actor, { act: 'notes-begun', subject: 'notes', subjectId: eventId })
    return ok(null)
  })
}

/** Saves notes. Fails if someone has saved a newer revision. Only organizers can change shared or published notes. */
export async function saveNotes(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  return saveNotesWithIntent(actor, eventId, input, 'save')
}

/** Like `saveNotes`, but doesn't email the notes to those who are still due them. */
export async function saveNotesWithoutEmails(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  return saveNotesWithIntent(actor, eventId, input, 'mend')
}

/** Saves notes only if they are a draft, so that nothing reaches readers. */
export async function saveNotesDraft(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  return saveNotesWithIntent(actor, eventId, input, 'draft')
}

/**
 * Saves and publishes notes. Their emails wait ten minutes, in which the organizer can still correct them. Publishing again
 * keeps the date, and unpublishing clears it.
 */
export async function publishNotes(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  return saveNotesWithIntent(actor, eventId, input, 'publish')
}

/** Saves notes, and lets anyone with their link read them. The emails wait ten minutes. Sharing again keeps the link. */
export async function shareNotes(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  return saveNotesWithIntent(actor, eventId, input, 'share')
}

/**
 * Ends the link to shared notes, and the emails that wait. Idempotent.
 * @param seenReaders - the notes' `readersKey` on the page with the button
 */
export async function stopSharingNotes(actor: Actor, eventId: string, seenReaders: string): Promise<Result<null>> {
  if (!mayPublishNotes(actor)) return onlyOrganizersShare()

  return transaction(async (tx) => {
    await lockEventBeforeNotes(tx, eventId)
    const meeting = await loadNotesForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting

    const isCurrent = checkReadersAreAsSeen(meeting.value.notes, seenReaders)
    if (!isCurrent.ok) return isCurrent

    if (await store.markNotesUnshared(tx, eventId)) await recordTakingBack(tx, actor, 'notes-unshared', eventId)
    return ok(null)
  })
}

/**
 * Makes published notes a draft again.
 * @param seenReaders - the notes' `readersKey` on the page with the button. Null, as from the API, also ends sharing.
 */
export async function unpublishNotes(actor: Actor, eventId: string, seenReaders: string | null): Promise<Result<null>> {
  return transaction(async (tx) => {
    await lockEventBeforeNotes(tx, eventId)
    const meeting = await loadNotesForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting

    const allowed = checkMayWriteNotes(actor, meeting.value.notes.visibility, 'draft')
    if (!allowed.ok) return allowed

    const isCurrent = seenReaders === null ? ok(null) : checkReadersAreAsSeen(meeting.value.notes, seenReaders)
    if (!isCurrent.ok) return isCurrent

    if (!(await store.markNotesUnpublished(tx, eventId, await readDatabaseTime(tx)))) return notPublished()

    await recordTakingBack(tx, actor, 'notes-withdrawn', eventId)
    return ok(null)
  })
}

/** For each intent: who reads the notes afterwards, if it changes that, and its name in the audit log. */
const effects = {
  draft: { becomes: null, act: 'notes-saved' },
  save: { becomes: null, act: 'notes-saved' },
  mend: { becomes: null, act: 'notes-saved' },
  share: { becomes: 'shared', act: 'notes-shared' },
  publish: { becomes: 'published', act: 'notes-published' },
} as const satisfies Record<Intent, { becomes: NotesVisibility | null; act: string }>

/** Checks the editor and their text, stores it, and schedules the emails if the notes have readers. */
async function saveNotesWithIntent(
  actor: Actor,
  eventId: string,
  input: NotesInput,
  intent: Intent,
): Promise<Result<null>> {
  const { becomes } = effects[intent]

  return transaction(async (tx) => {
    if (becomes || input.board) await lockEventBeforeNotes(tx, eventId)
    const meeting = await loadNotesForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting
    const { notes } = meeting.value

    const allowed = checkMaySave(actor, meeting.value, input, becomes)
    if (!allowed.ok) return allowed

    const isCurrent = checkNotChangedMeanwhile(notes, input.revision, intent)
    if (!isCurrent.ok) return isCurrent

    // From here on, a text that is taken back on the board waits for this save, and then leaves the notes by itself.
    await store.lockNotes(tx, eventId)
    if (input.board?.chathamHouse) await rememberOwnerNames(tx, eventId, input.board)

    const change = await prepareChange(tx, meeting.value, input, intent)
    if (!change.ok) return change

    const authorId = actor.kind === 'member' ? actor.id : null
    const isSaved = await updateNotesWithHistory(tx, eventId, notes, change.value, authorId, input.saveId)
    if (!isSaved) return editConflict(t('Someone else just saved these notes.'))

    if (input.addedIds) await markItemsTaken(tx, eventId, input.addedIds)
    if (input.board) await saveBoardPrivacy(tx, actor, eventId, input.board)

    if (input.emailsSubscribers && becomes) await addSubscribers(tx, eventId)
    // On other saves too, since some recipients may not have the notes yet, such as after an import.
    if (intent !== 'mend' && (becomes ?? notes.visibility) !== 'draft') await scheduleThankYouEmails(tx, eventId)

    await recordSave(tx, actor, meeting.value, intent)
    return ok(null)
  })
}

/** Only a save that gives the notes new readers is a choice for the review to remember. */
async function recordSave(tx: Tx, actor: Actor, before: store.EventWithExistingNotes, intent: Intent): Promise<void> {
  const { becomes, act } = effects[intent]
  const about = { subject: 'notes', subjectId: before.event.id } as const
  if (act === 'notes-saved') return recordAuditEntry(tx, actor, { act, ...about })

  const detail = becomes === before.notes.visibility ? {} : { scope: await readChoiceScope(tx, before.event.id) }
  await recordAuditEntry(tx, actor, { act, ...about, detail })
}

/** Only organizers give notes readers, or change notes that have them. Note-takers can't change who reads the board either. */
function checkMaySave(
  actor: Actor,
  meeting: store.EventWithExistingNotes,
  input: NotesInput,
  becomes: NotesVisibility | null,
): Result<null> {
  const allowed = checkMayWriteNotes(actor, meeting.notes.visibility, becomes)
  if (!allowed.ok) return allowed

  const changesBoard = Object.keys(input.board ?? {}).length > 0
  if (changesBoard && !mayEditNotes(actor, meeting))
    return fail('forbidden', 'not-your-notes', t('Only organizers and this event’s moderators change its board.'))

  return ok(null)
}

/** What to store for the editor's input. Fails if the text or a photo can't be used. */
async function prepareChange(
  tx: Tx,
  meeting: store.EventWithExistingNotes,
  typed: NotesInput,
  intent: Intent,
): Promise<Result<store.NotesChange & { text: Rendered }>> {
  const { event, notes } = meeting
  const { becomes } = effects[intent]
  const input = await withoutSecretLinks(tx, typed)
  const text = renderNotesMarkdown(await withoutWhatBoardHides(tx, event.id, input))
  if (!text.ok) return text

  const fits = checkTextFitsReaders(text.value.markdown, notes.visibility, becomes)
  if (!fits.ok) return fits

  const extras = await resolveNotesExtras(tx, input)
  if (!extras.ok) return extras

  const getsNewReaders = becomes !== null && becomes !== notes.visibility
  const content = { markdown: text.value.markdown, extras: { ...notes.extras, ...extras.value } }
  const publishable = await checkNothingUnpublishable(tx, meeting, content, getsNewReaders)
  if (!publishable.ok) return publishable

  const now = await readDatabaseTime(tx)

  return ok({
    text: text.value,
    extras: extras.value,
    now,
    ...(becomes && columnsFor(becomes, notes, now)),
    ...(getsNewReaders && { emailsWaitUntil: new Date(+now + notesEmailWaitMs) }),
  })
}

function columnsFor(
  visibility: 'shared' | 'published',
  before: store.SavedNotes,
  now: Date,
): Pick<store.NotesChange, 'status' | 'publishedAt' | 'sharedAt'> {
  if (visibility === 'shared') return { sharedAt: before.sharedAt ?? now }

  return { status: visibility, publishedAt: before.publishedAt ?? now }
}

/** The photos, links and attendance in the input, with each photo's size. Fails if a photo no longer exists. */
async function resolveNotesExtras(tx: Tx, input: NotesInput): Promise<Result<Partial<NotesExtras>>> {
  const { recordingUrl, slidesUrl, came } = input
  const extras = {
    ...(recordingUrl !== undefined && { recordingUrl }),
    ...(slidesUrl !== undefined && { slidesUrl }),
    ...(came !== undefined && { came }),
  }
  if (!input.photos) return ok(extras)
  const wanted = [...new Map(input.photos.map((photo) => [photo.url, photo])).values()]
  const sizes = await readPictureSizes(
    tx,
    wanted.map(({ url }) => pictureIdOf(url)),
  )
  const photos = wanted.flatMap((photo) => {
    const size = sizes.get(pictureIdOf(photo.url))
    return size ? [{ ...photo, ...size }] : []
  })
  if (photos.length === wanted.length) return ok({ ...extras, photos })
  const message = t('We no longer have one of these photos. Remove it, then add it again.')
  return fail('invalid', 'no-such-picture', message, { fields: { photos: [message] } })
}

function renderNotesMarkdown(markdown: string): Result<Rendered> {
  const text = renderMarkdown(markdown)
  return text.ok ? text : invalidText(text.failure.code, text.failure.message)
}
