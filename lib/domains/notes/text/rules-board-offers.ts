import type { BoardNotes } from './rules.ts'
import { hasTopic, type MissingItem, makeItemInNotesTest, missingBoardItems } from './rules-missing-board-items.ts'

// Which of the board's items that the notes lack are new, and which were left out by an editor.

/** A missing item, and whether an earlier text of the notes had it, or its topic. */
export type BoardOffer = MissingItem & { wasInNotes: boolean; topicWasInNotes: boolean }

/** @param earlierTexts - the board's last draft and the later versions. Null if they are lost: any item may then have been cut. */
export function boardOffersOf(
  markdown: string,
  board: BoardNotes,
  earlierTexts: readonly string[] | null,
): BoardOffer[] {
  const missing = missingBoardItems(markdown, board)
  if (!earlierTexts) return missing.map((item) => ({ ...item, wasInNotes: true, topicWasInNotes: true }))

  // Versions share most of their lines.
  const earlierLines = new Set(earlierTexts.flatMap((text) => text.split('\n')))
  const had = makeItemInNotesTest([...earlierLines].join('\n'))

  // A topic may have another title by now, so its notes count too.
  const earlierTopics = board.topics.filter((topic) => [null, ...topic.lines].some((line) => had({ topic, line })))
  const earlierTitles = new Set(earlierTopics.map(({ title }) => title))

  return missing.map((item) => ({
    ...item,
    wasInNotes: had(item),
    topicWasInNotes: item.topic !== null && earlierTitles.has(item.topic.title),
  }))
}

/** The offers that no earlier text had, except those under a topic that was cut from `markdown`. */
export function newOffersOf(markdown: string, offers: readonly BoardOffer[]): BoardOffer[] {
  const lines = markdown.split('\n')
  const isUnderCutTopic = ({ topic, topicWasInNotes }: BoardOffer) =>
    topic && topicWasInNotes && !hasTopic(lines, topic)

  return offers.filter((offer) => !offer.wasInNotes && !isUnderCutTopic(offer))
}
