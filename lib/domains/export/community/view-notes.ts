import type { Element, Root } from 'hast'
import { h } from 'hastscript'
import { type Chapter, factsTextOf, notesOutlineOf } from '#domains/notes/topics/view-outline'
import { labelOfPart, type ShownPart, shownPartsOf } from '#domains/notes/topics/view-shown-parts'

/** Notes for the static site, in the order that their page has. Resolve their links first, which adds headings' ids. */
export function staticNotesTreeOf(tree: Root): Root {
  return { type: 'root', children: notesOutlineOf(tree).flatMap(blocksOfChapter) }
}

function blocksOfChapter({ topic, parts }: Chapter): Element[] {
  const blocks = shownPartsOf(parts).flatMap(blocksOfPart)
  if (!topic) return blocks

  const facts = factsTextOf(topic.facts)
  return [topic.heading, ...(facts ? [h('p', h('small', facts))] : []), ...blocks]
}

function blocksOfPart(part: ShownPart): Element[] {
  // The export doesn't know whether there was a board, so a closing round is labeled "Takeaways".
  const label = labelOfPart(part, false)
  if (!label) return part.blocks

  const anchors = part.anchors.map((id) => h('span', { id }))
  return [h(part.kind === 'takeaways' ? '.takeaways' : '.row', [h('small', label, anchors), h('div', part.blocks)])]
}
