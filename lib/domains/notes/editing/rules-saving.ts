import { mayPublishNotes } from '#domains/notes/policy'
import { checkMayPublishNotes } from '#domains/notes/text/rules-start-and-publish'
import { type NotesReaders, type NotesVisibility, readersKeyOf } from '#domains/notes/view'
import type { Actor } from '#lib/auth/actor'
import { editConflict, fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

// When notes may be saved. Shared notes have readers, so they follow the rules of published ones.

/** What the editor asked for. `draft` saves only while the notes are neither shared nor published, and `mend` emails no one. */
export type Intent = 'draft' | 'save' | 'mend' | 'share' | 'publish'

/** @param after - null if the save doesn't change who reads the notes */
export function checkMayWriteNotes(actor: Actor, before: NotesVisibility, after: NotesVisibility | null): Result<null> {
  if (mayPublishNotes(actor)) return ok(null)
  if (after === 'shared') return onlyOrganizersShare()
  if (after !== null) return organizersOnly(t('Only organizers can publish or unpublish notes.'))
  if (before === 'draft') return ok(null)

  return fail(
    'forbidden',
    'already-published',
    before === 'shared'
      ? t('These notes are shared by link. Only an organizer can change them now.')
      : t('These notes are published. Only an organizer can change them now.'),
  )
}

export const onlyOrganizersShare = (): Result<never> =>
  organizersOnly(t('Only organizers can share notes or stop sharing them.'))

export const notPublished = (): Result<never> => fail('conflict', 'not-published', t('These notes aren’t published.'))

type Saved = { visibility: NotesVisibility; revision: number; fromBoard: boolean }

/** Refuses if the notes have more readers than the page showed. */
export function checkNoNewReaders(now: NotesVisibility, seen: NotesVisibility): Result<null> {
  if (now === 'published' && seen !== 'published')
    return editConflict(
      t('Someone else just published these notes.'),
      t('If you save now, everyone can read your changes.'),
    )

  if (now === 'shared' && seen === 'draft')
    return editConflict(
      t('Someone else just shared these notes.'),
      t('If you save now, anyone with the link can read your changes.'),
    )

  return ok(null)
}

/** The widest readers that someone with this intent expects. */
const expectedReaders: Record<Intent, NotesVisibility> = {
  draft: 'draft',
  share: 'shared',
  save: 'published',
  mend: 'published',
  publish: 'published',
}

/** @param revision - the one that the editor or the review was opened with */
export function checkNotChangedMeanwhile(notes: Saved, revision: number, intent: Intent): Result<null> {
  const hasSameReaders = checkNoNewReaders(notes.visibility, expectedReaders[intent])
  if (!hasSameReaders.ok) return hasSameReaders

  if (revision === notes.revision) return ok(null)

  if (notes.fromBoard)
    return editConflict(
      t('Someone else just changed the board.'),
      t('The draft has changed with it. Check the text, then save again.'),
    )

  return editConflict(t('Someone else just saved these notes.'))
}

/** A stale page mustn't end what it never showed. A draft has nothing to end, so a second press is no conflict. */
export function checkReadersAreAsSeen(notes: NotesReaders, seenReaders: string): Result<null> {
  if (notes.visibility === 'draft' || readersKeyOf(notes) === seenReaders) return ok(null)

  return fail('conflict', 'readers-changed', readersChangedText())
}

export const readersChangedText = (): string =>
  t('Nothing was taken back: someone shared or published these notes after you opened this page.')

/** A draft may have any text. Notes that have or get readers must be fit to publish. */
export function checkTextFitsReaders(
  markdown: string,
  before: NotesVisibility,
  after: NotesVisibility | null,
): Result<null> {
  if ((after ?? before) === 'draft') return ok(null)

  const publishable = checkMayPublishNotes(markdown)
  if (publishable.ok) return publishable

  const { code, message } = publishable.failure
  return invalidText(code, after === 'published' ? message : emptyNotesText(before, after))
}

function emptyNotesText(before: NotesVisibility, after: NotesVisibility | null): string {
  if (after === 'shared') return t('There’s nothing to share yet. Write something first.')

  return before === 'shared'
    ? t('These notes are shared, so they can’t be empty. Stop sharing them instead.')
    : t('These notes are published, so they can’t be empty. Unpublish them instead.')
}

export const invalidText = (code: string, message: string): Result<never> =>
  fail('invalid', code, message, { fields: { markdown: [message] } })

export const topicChanged = (): ReturnType<typeof editConflict> =>
  editConflict(t('Someone else just changed this topic.'))
