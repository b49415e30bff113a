import type { Root } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { isFootnotes } from '#lib/markdown/footnotes'
import {
  actionsHeading,
  headingAboveTopics,
  isNotReachedHeading,
  structuralHeading,
} from '#lib/notes/text/rules-headings'
import { searchTextOf } from './view-search-text.ts'

/** A topic's section in the notes. `firstBlock` (its heading) and `lastBlock` are indexes into the tree's children. */
export type TopicRange = { title: string; firstBlock: number; lastBlock: number }

/** The same with its text for search. */
export type Section = TopicRange & { text: string }

const collapseWhitespace = (text: string) => text.replace(/\s+/g, ' ').trim()

type Heading = { level: number; title: string; block: number }

function headingsOf(tree: Root): Heading[] {
  return tree.children.flatMap((node, block) =>
    node.type === 'element' && /^h[1-6]$/.test(node.tagName)
      ? [{ level: Number(node.tagName[1]), title: collapseWhitespace(textOf(node)), block }]
      : [],
  )
}

const isTopicHeading = ({ title }: Heading) =>
  title !== '' && !isNotReachedHeading(title) && !structuralHeading.test(title) && !actionsHeading.test(title)

/** Whether a heading is a parent of the topics: "Topics" or the like, or a single `# Title` at the start. */
function isParentHeadingOfTopics(heading: Heading, at: number, all: readonly Heading[]): boolean {
  const next = all[at + 1]
  if (!next || next.level <= heading.level || !isTopicHeading(next)) return false
  const isTitle = at === 0 && heading.level === 1 && all.every(({ level }, other) => other === 0 || level > 1)
  return isTitle || headingAboveTopics.test(heading.title)
}

/** Splits notes into topics: each top-level heading that names a subject, with the blocks below it. */
export function topicRangesOf(tree: Root): TopicRange[] {
  const all = headingsOf(tree)
  const end = tree.children.findLastIndex((node) => !isFootnotes(node)) + 1
  const below = all.filter((heading, at) => !isParentHeadingOfTopics(heading, at, all))
  // Topics are the headings of the top level. Under a parent heading such as "## Topics", ignore others such as "##
  // Actions", so that "### Raft" is a topic. Without a parent, "### Ana" under "## Actions" is not one.
  const headings = below.length < all.length ? below.filter(isTopicHeading) : below
  const level = Math.min(...headings.map((heading) => heading.level))
  const starts = all.filter((heading) => heading.level <= level)
  return starts.flatMap((heading, at) => {
    if (heading.level < level || !isTopicHeading(heading)) return []
    const next = starts[at + 1]?.block ?? end
    return [{ title: heading.title, firstBlock: heading.block, lastBlock: next - 1 }]
  })
}

/** The topics of notes, each with its text for search. */
export function topicSectionsOf(tree: Root): Section[] {
  return topicRangesOf(tree).map((range) => ({
    ...range,
    text: searchTextOf(tree.children.slice(range.firstBlock + 1, range.lastBlock + 1)),
  }))
}
