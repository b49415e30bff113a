import { isTooLong, isTooSlowToParse } from '#lib/markdown/limits'
import { normalizeForMatching } from '#lib/text/find-in-markdown'
import type { BoardNotes } from './rules.ts'
import { makeTopicFinder, type SoughtTopic } from './rules-find-in-notes.ts'
import {
  boardItemsOf,
  type MissingItem,
  makeItemInNotesTest,
  missingBoardItems,
  withMissingItems,
} from './rules-missing-board-items.ts'

// Which of the board's items that the notes lack are new, and which were left out by an editor.

/** A missing item, and whether the notes once took it, or its topic. */
export type BoardOffer = MissingItem & { wasInNotes: boolean; topicWasInNotes: boolean }

export const idOfItem = ({ topic, line }: MissingItem): string => (line ?? topic)?.id ?? ''

/** A topic brings along those that were merged into it. */
const idsOfTopic = (topic: SoughtTopic | null) => (topic?.id ? [topic.id, ...(topic.mergedIds ?? [])] : [])

/** Adding an item also adds its topic. */
export const idsAddedWith = (item: MissingItem): string[] => [idOfItem(item), ...idsOfTopic(item.topic)]

export function idsOfItemsIn(markdown: string, board: BoardNotes): string[] {
  return boardItemsOf(board)
    .filter(makeItemInNotesTest(markdown))
    .flatMap(({ topic, line }) => (line ? (line.id ?? []) : idsOfTopic(topic)))
}

const textsOf = ({ lines }: SoughtTopic) => lines.flatMap(({ text, earlier = [] }) => [text, ...earlier])

/** Gives the taken topics their clues. A text that two topics have, such as "Agreed", is a clue to neither. */
function topicsWithClues({ topics }: BoardNotes, taken: ReadonlySet<string>): SoughtTopic[] {
  const boardTitles = topics.map(({ title }) => normalizeForMatching(title))
  const allTexts = topics.flatMap((topic) => [...new Set(textsOf(topic).map(normalizeForMatching))])
  const counts = new Map<string, number>()
  for (const text of allTexts) counts.set(text, (counts.get(text) ?? 0) + 1)
  const isClue = (text: string) => counts.get(normalizeForMatching(text)) === 1

  return topics.map((topic) => {
    const texts = textsOf(topic).filter(isClue)
    return taken.has(topic.id ?? '') ? { ...topic, clues: { texts, boardTitles } } : { ...topic, keptTexts: texts }
  })
}

export function boardOffersOf(markdown: string, board: BoardNotes, taken: ReadonlySet<string>): BoardOffer[] {
  return missingBoardItems(markdown, { ...board, topics: topicsWithClues(board, taken) }).map((item) => ({
    ...item,
    wasInNotes: taken.has(idOfItem(item)),
    topicWasInNotes: taken.has(item.topic?.id ?? ''),
  }))
}

/**
 * The offers that were never taken, except those under a topic that was cut from `markdown`.
 * @param addedIds - what the open editor has taken since the offers were made
 */
export function newOffersOf(
  markdown: string,
  offers: readonly BoardOffer[],
  addedIds: readonly string[] = [],
): BoardOffer[] {
  const added = new Set(addedIds)
  const untaken = offers.filter((offer) => !offer.wasInNotes && !added.has(idOfItem(offer)))
  const underTakenTopic = untaken.filter(({ topic, topicWasInNotes }) => topicWasInNotes || added.has(topic?.id ?? ''))
  const takenTopics = new Set(underTakenTopic.map(({ topic }) => topic))

  const find = makeTopicFinder(markdown.split('\n'))
  const cut = new Set([...takenTopics].filter((topic) => topic && !find(topic)))
  return untaken.filter(({ topic }) => !cut.has(topic))
}

/** Whether the notes could still be saved with all these items. */
export function hasRoomFor(markdown: string, items: readonly MissingItem[]): boolean {
  const result = withMissingItems(markdown, items).trim()
  return !isTooLong(result) && !isTooSlowToParse(result)
}
