import type { Element, Root } from 'hast'
import { votesSuffix } from '#domains/notes/text/rules-headings'
import { firstWithoutHidden, type Phrase } from '#domains/notes/text/rules-text-matching'
import { topicRangesOf } from './rules.ts'
import { actionItemsIn, labelsOfLists } from './view-action-items.ts'
import {
  blockTextOf,
  checkboxPrefix,
  firstParagraphOf,
  isElement,
  linesOf,
  listsIn,
  withoutStruckWords,
} from './view-blocks.ts'
import { isShownAsTopic, textsOfPart, withoutLabel } from './view-group-blocks-by-label.ts'
import { notesOutlineOf } from './view-outline.ts'

/** A decision, action or takeaway. `topic` is null if it belongs to the whole event. */
export type Outcome = { text: string; topic: string | null }

/** The list items of notes that are actions, each with the title of its topic. */
export function actionItemsWithTopicsOf(tree: Root): { item: Element; topic: string | null }[] {
  const blocksIn = (from: number, to?: number) => tree.children.slice(from, to).filter(isElement)
  const ranges = topicRangesOf(tree)

  const topics = topicsOfUnreachedItems(blocksIn(0))
  for (const { title, firstBlock, lastBlock } of ranges.filter((range) => isShownAsTopic(range, tree)))
    for (const item of actionItemsIn(blocksIn(firstBlock, lastBlock + 1))) topics.set(item, title)

  // As on the page, a label above a topic, such as the title "# Next steps", doesn't apply within it.
  const starts = [0, ...ranges.map(({ firstBlock }) => firstBlock)]
  return starts
    .flatMap((start, at) => actionItemsIn(blocksIn(start, starts[at + 1])))
    .map((item) => ({ item, topic: topics.get(item) ?? null }))
}

/** Below "Not reached", a topic is a list item, and its notes are indented. */
function topicsOfUnreachedItems(blocks: readonly Element[]): Map<Element, string> {
  const topics = [...labelsOfLists(blocks)].flatMap(([list, label]) => (label === 'unreached' ? linesOf(list) : []))

  const found = new Map<Element, string>()
  for (const topic of topics) {
    const title = blockTextOf(firstParagraphOf(topic)).replace(votesSuffix, '')
    for (const item of listsIn(topic).flatMap(linesOf)) found.set(item, title)
  }
  return found
}

export function openActionsForMail(tree: Root): Outcome[] {
  return actionItemsWithTopicsOf(tree).flatMap(({ item, topic }) => {
    const words = blockTextOf(withoutStruckWords(firstParagraphOf(item)))
    const isDoneOrStruck = /^(?:☑|☐?$)/.test(words)
    return isDoneOrStruck ? [] : { text: withoutLabel(words.replace(checkboxPrefix, '')), topic }
  })
}

export function decisionsOf(tree: Root): Outcome[] {
  return notesOutlineOf(tree).flatMap(({ topic, parts }) =>
    parts
      .filter(({ kind }) => kind === 'decisions')
      .flatMap((part) => textsOfPart({ ...part, blocks: part.blocks.map(withoutStruckWords) }))
      .filter(Boolean)
      .map((text) => ({ text, topic: topic?.title ?? null })),
  )
}

/** Leaves out the topic if a moderator has hidden its title on the board. */
export function withoutHiddenTopic({ text, topic }: Outcome, hidden: readonly Phrase[]): Outcome {
  return { text, topic: topic && firstWithoutHidden([topic], hidden) }
}
