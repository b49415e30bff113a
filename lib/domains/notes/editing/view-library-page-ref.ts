import type { TextRef } from './rules.ts'

/** The `TextRef` of a library page, from the id in its URL. That id is `new` before the first save. */
export function textRefOfLibraryPage(entryId: string): TextRef {
  return { textKind: 'page', ...(entryId !== 'new' && { textId: entryId }) }
}
