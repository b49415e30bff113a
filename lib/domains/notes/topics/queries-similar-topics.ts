import { maySeeEvent } from '#domains/events/policy'
import { getSimilarInLibrary } from '#domains/resources/queries-similar-titles'
import { findRecurringTopics, similarityKeywordsOf } from '#domains/search/rules-title-similarity'
import type { Actor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { SimilarTopics } from './schema-similar-topics.ts'
import * as store from './store-similar-topics.ts'

const maxShown = 3
const maxTopicsScanned = 600
const maxSuggested = 8

/**
 * Finds topics similar to a typed title: up to three from this board, and up to three from earlier events and the
 * library. Hidden and unpublished ones are left out.
 */
export async function getSimilarTopics(actor: Actor, boardId: string, typed: string): Promise<Result<SimilarTopics>> {
  const event = await store.readBoardEventStatus(db(), boardId)
  if (!event || !maySeeEvent(actor, event)) return fail('not-found', 'no-such-board', t('We can’t find that board.'))
  const words = similarityKeywordsOf(typed)
  if (words === null) return ok({ here: [], earlier: [] })
  const here = await store.findSimilarBoardTopics(db(), boardId, words, maxShown)
  const discussed = await transaction((tx) => store.findSimilarPastTopics(tx, boardId, words, maxShown))
  const library = await getSimilarInLibrary(words, maxShown)
  const meetings = discussed.map(({ title, date, slug }) => {
    return { kind: 'notes' as const, title, when: date, href: paths.notes(slug) }
  })
  const fromLibrary = library.map(({ title, entry, url, kind }) => {
    const href = entry === null ? (url ?? paths.resources(kind)) : paths.entry(entry)
    return { kind: 'library' as const, title, when: null, href }
  })
  // Reserve one slot for a library result, if there is one.
  const fromMeetings = meetings.slice(0, fromLibrary.length > 0 ? maxShown - 1 : maxShown)
  return ok({ here, earlier: [...fromMeetings, ...fromLibrary].slice(0, maxShown) })
}

/** The topics that were discussed at many events, not counting the event of this board. */
export async function getFrequentTopics(boardId: string): Promise<string[]> {
  return findRecurringTopics(await store.listPastTopicTitles(db(), boardId, maxTopicsScanned), maxSuggested)
}
