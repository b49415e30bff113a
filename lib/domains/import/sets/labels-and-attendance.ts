import type { List, RootContent } from 'mdast'
import { findDay, findMonth } from '#domains/import/find-dates-and-times'
import type { FileDecision } from '#domains/import/planned-item-types'
import { actionsHeading, isNotReachedHeading } from '#domains/notes/text/rules-headings'
import { partKindOfLabel } from '#domains/notes/topics/view-group-blocks-by-label'
import { textNode, textOf } from '#lib/markdown/syntax-tree-helpers'
import { t } from '#lib/translation/t'
import { labelKeyOf } from './file-outline.ts'
import { factLabels } from './meeting-dates.ts'

/** Turns the headings that only label a part of the notes into bold lines, and attendance boxes into plain lists. */
export function withLabelsAndAttendance(
  blocks: readonly RootContent[],
  { labels, attendees }: FileDecision,
): RootContent[] {
  let openLabels: number[] = []
  let inActions = false
  return blocks.flatMap((block): RootContent[] => {
    if (block.type === 'list') return [attendees && !inActions ? withoutAttendanceBoxes(block, attendees) : block]
    if (block.type !== 'heading') return [block]
    const [title, key, endsActions] = [textOf(block).trim(), labelKeyOf(textOf(block)), inActions]
    inActions = actionsHeading.test(title)
    openLabels = openLabels.filter((depth) => depth < block.depth)
    const date = findDay(title) ?? findMonth(title)
    const isOnlyDate = date && !/\p{L}/u.test(title.replace(date.text, ''))
    const isLabel = labels?.has(key) || key === 'description' || factLabels.place.test(key) || isOnlyDate
    // The site gives headings such as "Actions" a meaning. Headings below a label move up, to become topics.
    if (!isLabel || partKindOfLabel(title) || isNotReachedHeading(title))
      return [{ ...block, depth: (block.depth - openLabels.length) as 2 }]
    openLabels.push(block.depth)
    const children = block.children.flatMap((child) => (child.type === 'strong' ? child.children : child))
    const line: RootContent = { type: 'paragraph', position: block.position, children: [{ type: 'strong', children }] }
    return endsActions ? [{ type: 'thematicBreak' }, line] : [line]
  })
}

function withoutAttendanceBoxes(list: List, attendees: ReadonlySet<string>): List {
  const known = list.children.filter(
    (item) => typeof item.checked === 'boolean' && attendees.has(labelKeyOf(textOf(item))),
  )
  if (known.length < 0.6 * list.children.length) return list
  // "Order pizza" recurs in a checklist, but is no name.
  const areNames = known.filter((item) => /^\p{L}+ \p{Ll}/u.test(textOf(item))).length < known.length / 2
  const plain = structuredClone(list)
  for (const item of plain.children) {
    // In a list of attendees, an empty box means that the person was absent.
    if (item.checked === false && item.children[0]?.type === 'paragraph')
      item.children[0].children.push(textNode(` (${areNames ? t('absent') : t('not checked')})`))
    item.checked = null
  }
  return plain
}
