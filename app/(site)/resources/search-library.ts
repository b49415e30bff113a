import { getLibraryItemIdByUrl } from '#domains/resources/queries-library'
import { type PastedLink, parsePastedLink } from '#domains/resources/suggestions/rules-pasted-link'
import { type Filter, filterListBySearch } from '#domains/search/queries'
import type { Actor } from '#lib/auth/actor'
import { requireRequestContext } from '#lib/http/request-context'
import { limitTypeaheadRequests } from '#lib/http/typeahead-rate-limit'
import { typedSearchText } from '#lib/text/schemas'

/** The matches of the library's field. If it had a link, `link` says whether that is in the library. */
export type LibrarySearch = Filter & { link: (PastedLink & { isKnown: boolean }) | null }

/** Searches the library for words or a link. Has the same rate limit as the search page. */
export async function searchLibrary(actor: Actor, typed: string): Promise<LibrarySearch | null> {
  if (typed.trim() === '') return null

  const memberId = actor.kind === 'member' ? actor.id : null
  const limited = await limitTypeaheadRequests(memberId, requireRequestContext().address)
  if (!limited.ok) return { ids: new Set(), similar: false, problem: limited.failure.message, link: null }

  const byWords = await filterListBySearch(actor, typed, ['resource', 'page'])
  const pasted = parsePastedLink(typedSearchText.parse(typed))
  if (!pasted) return byWords && { ...byWords, link: null }

  // Exact matches stay, since a bare domain is also a search for everything from that website.
  const ids = new Set(byWords?.similar ? [] : byWords?.ids)
  const id = await getLibraryItemIdByUrl(pasted.url)
  if (id) ids.add(id)
  return { ids, similar: false, problem: null, link: { ...pasted, isKnown: id !== null } }
}
