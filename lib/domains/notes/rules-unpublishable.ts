import { findPrivateDetails, withoutCallLinks } from '#domains/notes/text/rules-find-private-details'
import { type BoardStateOf, withoutGoneItems } from '#domains/notes/text/rules-remove-items'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import type { NotesExtras, Unpublishable } from './view.ts'

// What notes can't hold while they have readers.

/** The parts of notes that are checked. The recording isn't, since a stream keeps the address that guests joined. */
export type NotesContent = { markdown: string; extras: Pick<NotesExtras, 'photos' | 'slidesUrl'> }

/** `stateOf` is missing if nothing was hidden or withdrawn on the board. */
export type Secrets = { joinUrl: string | null; stateOf?: BoardStateOf | undefined }

function actionLinesOf(markdown: string): Set<number> {
  return new Set(findActionItems(markdown).map(({ at }) => markdown.slice(0, at).split('\n').length - 1))
}

/** Divides notes into what readers may get, and what they may not. */
export function separateUnpublishable(
  { markdown, extras: { photos, slidesUrl } }: NotesContent,
  { joinUrl, stateOf }: Secrets,
): { rest: NotesContent; found: Unpublishable } {
  const text = stateOf ? withoutGoneItems(markdown, stateOf, actionLinesOf(markdown)) : { markdown, removed: [] }
  const calls = joinUrl ? [joinUrl] : []
  const everything = [text.markdown, slidesUrl, ...photos.map(({ alt }) => alt)].join('\n')

  const extras = {
    photos: photos.map((photo) => ({ ...photo, alt: withoutCallLinks(photo.alt, calls) })),
    slidesUrl: withoutCallLinks(slidesUrl ?? '', calls) || null,
  }
  return {
    rest: { markdown: withoutCallLinks(text.markdown, calls), extras },
    found: { items: text.removed, joinLinks: findPrivateDetails(everything, calls).callLinks },
  }
}
