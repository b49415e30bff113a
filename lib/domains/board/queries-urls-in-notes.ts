import { readLinesWithUrls } from '#domains/board/store/notes-with-urls'
import { urlsOfLine } from '#domains/board/view/extract-urls'
import { getUrlsUnknownToLibrary } from '#domains/resources/queries-library'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok, type Result } from '#lib/result'

export type UrlFromNote = { url: string; text: string; topic: string; event: { slug: string; title: string } }

const maxLinesRead = 200
const maxShown = 30

/** The latest URLs in boards' notes that are not in the library yet. For organizers. */
export async function getNewUrlsFromBoards(actor: Actor): Promise<Result<UrlFromNote[]>> {
  const lines = await readLinesWithUrls(db(), maxLinesRead)
  const pasted = lines.flatMap(({ kind, ...line }) => urlsOfLine({ kind, ...line }).map((url) => ({ url, ...line })))
  const urls = pasted.map(({ url }) => url)
  const fresh = await getUrlsUnknownToLibrary(actor, urls)
  if (!fresh.ok) return fresh
  const left = new Set(fresh.value)
  return ok(pasted.filter(({ url }) => left.delete(url)).slice(0, maxShown))
}
