import { findPrivateDetails, withoutCallLinks } from '#domains/notes/text/rules-find-private-details'
import { type BoardTexts, findGoneLines } from '#domains/notes/text/rules-gone-items'
import { withoutPassages } from '#domains/notes/text/rules-remove-items'
import type { NotesExtras, Unpublishable } from './view.ts'

// What notes can't hold while they have readers.

/** The parts of notes that are checked. The recording isn't, since a stream keeps the address that guests joined. */
export type NotesContent = { markdown: string; extras: Pick<NotesExtras, 'photos' | 'slidesUrl'> }

export type Secrets = { joinUrl: string | null; board: BoardTexts }

/** Divides notes into what readers may get, and what they may not. */
export function separateUnpublishable(
  { markdown, extras: { photos, slidesUrl } }: NotesContent,
  { joinUrl, board }: Secrets,
): { rest: NotesContent; found: Unpublishable } {
  const gone = findGoneLines(markdown, board)
  const items = [...new Set(gone.map(({ words }) => words.replace(/\\(?=\p{P}|\p{S})/gu, '')))]
  const text = withoutPassages(markdown, gone)

  const calls = joinUrl ? [joinUrl] : []
  const everything = [text, slidesUrl, ...photos.map(({ alt }) => alt)].join('\n')

  const extras = {
    photos: photos.map((photo) => ({ ...photo, alt: withoutCallLinks(photo.alt, calls) })),
    slidesUrl: withoutCallLinks(slidesUrl ?? '', calls) || null,
  }
  return {
    rest: { markdown: withoutCallLinks(text, calls), extras },
    found: { items, joinLinks: findPrivateDetails(everything, calls).callLinks },
  }
}
