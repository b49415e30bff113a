import { isTooLong, isTooSlowToParse } from '#lib/markdown/limits'
import type { BoardNotes, DraftTopic } from './rules.ts'
import { type MissingItem, makeBoardFinder, missingBoardItems, withMissingItems } from './rules-missing-board-items.ts'

// Which of the board's items that the notes lack are new, and which were left out by an editor.

/** A missing item, and whether the notes once took it, or its topic. */
export type BoardOffer = MissingItem & { wasInNotes: boolean; topicWasInNotes: boolean }

export const idOfItem = ({ topic, line }: MissingItem): string => (line ?? topic)?.id ?? ''

/** A topic brings along those that were merged into it. */
const idsOfTopic = (topic: DraftTopic | null) => (topic?.id ? [topic.id, ...(topic.mergedIds ?? [])] : [])

/** Adding an item also adds its topic. */
export const idsAddedWith = (item: MissingItem): string[] => [
  idOfItem(item),
  ...(item.topic?.hasNoTitle ? [] : idsOfTopic(item.topic)),
]

export function boardOffersOf(markdown: string, board: BoardNotes, taken: ReadonlySet<string>): BoardOffer[] {
  return missingBoardItems(markdown, board).map((item) => ({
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
  const find = makeBoardFinder(markdown)
  const isUnderCutTopic = (offer: BoardOffer) =>
    offer.topic && (offer.topicWasInNotes || added.has(offer.topic.id ?? '')) && !find(offer).placeOf(offer.topic)

  return offers.filter((offer) => !offer.wasInNotes && !added.has(idOfItem(offer)) && !isUnderCutTopic(offer))
}

/** Whether the notes could still be saved with all these items. */
export function hasRoomFor(markdown: string, items: readonly MissingItem[]): boolean {
  const result = withMissingItems(markdown, items).trim()
  return !isTooLong(result) && !isTooSlowToParse(result)
}
