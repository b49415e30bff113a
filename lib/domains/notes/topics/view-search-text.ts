import type { Element, RootContent } from 'hast'
import { factsLine, structuralHeading } from '#domains/notes/text/rules-headings'
import { isHeading } from '#lib/markdown/headings'
import { blockTextOf, checkboxPrefix, isElement, isList, linesOf } from './view-blocks.ts'
import { groupBlocksByLabel, type NotesPart, withoutLabel } from './view-group-blocks-by-label.ts'

/**
 * A topic's text for search, without labels, checkboxes, votes and minutes. The takeaways come first, because an
 * excerpt shows the first match, or else the beginning.
 */
export function searchTextOf(nodes: readonly RootContent[]): string {
  const blocks = nodes.filter(isElement).filter((block, at) => at > 0 || !factsLine.test(blockTextOf(block)))
  const parts = groupBlocksByLabel(blocks)
  const takeaways = parts.filter(({ kind }) => kind === 'takeaways')
  const others = parts.filter(({ kind }) => kind !== 'takeaways')

  const lines = [...takeaways, ...others].flatMap(linesOfPart).filter(Boolean)
  return lines.map((line, at) => (at === lines.length - 1 || endsSentence(line) ? line : `${line} ·`)).join(' ')
}

const endsSentence = (line: string) => /[\p{Sentence_Terminal}:…]["”’»)]?$/u.test(line)

function linesOfPart({ kind, blocks, isTitled }: NotesPart): string[] {
  if (isTitled || kind === 'text') return blocks.slice(isTitled ? 1 : 0).flatMap(linesOfBlock)

  // In a part without a title, each line starts with its own label.
  return blocks.flatMap(linesOf).map((line) => withoutLabel(blockTextOf(line)))
}

function linesOfBlock(block: Element): string[] {
  if (isHeading(block) && structuralHeading.test(blockTextOf(block))) return []

  const lines = isList(block) ? block.children.filter(isElement) : [block]
  return lines.map((line) => blockTextOf(line).replace(checkboxPrefix, ''))
}
