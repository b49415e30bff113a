import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { type FetchLimits, fetchExternalPage } from '#lib/http/fetch-external'
import { limitFetches } from '#lib/http/limits'
import { libraryEditRefusal } from '#lib/resources/commands-entries'
import { findResourceByUrl, listLinksNotInLibrary } from '#lib/resources/mentions/store'
import type { LinkNotInLibrary } from '#lib/resources/mentions/view'
import { mayEditLibrary } from '#lib/resources/policy'
import { guessKind } from '#lib/resources/rules-kind'
import { urlBody } from '#lib/resources/schema'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import { maxPendingSuggestions } from './commands.ts'
import { type PageMetadata, parsePageMetadata } from './rules-metadata.ts'
import * as store from './store.ts'
import type { Suggestion, UrlLookup } from './view.ts'

const shown = 30
const byMembers = { personId: { not: null } }
const byImports = { personId: null }

/**
 * Looks up a URL in the library and in suggestions, or else fetches its page to prefill the form. If the fetch fails,
 * the form starts empty.
 */
export async function lookUpUrl(actor: Actor, typed: string, reach?: Partial<FetchLimits>): Promise<Result<UrlLookup>> {
  if (actor.kind !== 'member') return signInFirst()
  const parsed = urlBody.safeParse({ url: typed })
  if (!parsed.success) return fail('invalid', 'bad-address', parsed.error.issues[0]?.message ?? '')
  const { url } = parsed.data
  const known = await findResourceByUrl(db(), url)
  if (known) return ok({ is: 'in-library', slug: known.slug, title: known.title })
  const waiting = await store.findSuggestionByUrl(db(), url)
  if (waiting && !mayEditLibrary(actor)) return ok({ is: 'suggested' })
  if (waiting) {
    const { title, kind, author, year, line, tags } = waiting
    const values = { url, title, kind, line, author: author ?? '', year: String(year ?? ''), tags: tags.join(', ') }
    return ok({ is: 'new', values, read: true })
  }
  const facts = (await limitFetches(actor.id)).ok ? await fetchPageMetadata(url, reach) : emptyMetadata
  return ok({ is: 'new', values: { url, kind: guessKind(url, facts.title), ...facts }, read: facts.title !== '' })
}

const emptyMetadata: PageMetadata = { title: '', author: '', year: '' }

/** Fetches a page's metadata. All failures give the same result, so that no one can probe the server's own network. */
async function fetchPageMetadata(url: string, reach?: Partial<FetchLimits>): Promise<PageMetadata> {
  const page = await fetchExternalPage(url, reach).catch(() => null)
  return page?.status === 200 ? parsePageMetadata(page.body, page.contentType) : emptyMetadata
}

/** The actor's own pending suggestions, oldest first. */
export async function getOwnSuggestions(actor: Actor): Promise<Suggestion[]> {
  return actor.kind === 'member' ? store.listSuggestions(db(), { personId: actor.id }, maxPendingSuggestions) : []
}

/** The number of pending suggestions. Zero unless the actor is an organizer. */
export async function countWaitingSuggestions(actor: Actor): Promise<number> {
  return mayEditLibrary(actor) ? store.countSuggestions(db()) : 0
}

/**
 * The oldest suggestions from members and from imports, and the latest new links in published notes. Only for
 * organizers.
 */
export async function getSuggestions(actor: Actor): Promise<
  Result<{
    waiting: number
    imported: number
    ofMembers: Suggestion[]
    ofImports: Suggestion[]
    ofNotes: LinkNotInLibrary[]
  }>
> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const [waiting, imported, ofMembers, ofImports, links] = await Promise.all([
    store.countSuggestions(db(), byMembers),
    store.countSuggestions(db(), byImports),
    store.listSuggestions(db(), byMembers, shown),
    store.listSuggestions(db(), byImports, shown),
    listLinksNotInLibrary(db(), shown),
  ])
  return ok({
    waiting,
    imported,
    ofMembers,
    ofImports,
    ofNotes: links.filter((link) => urlBody.safeParse(link).success),
  })
}
