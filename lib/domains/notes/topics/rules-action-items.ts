import type { ListItem, Nodes } from 'mdast'
import { visit } from 'unist-util-visit'
import { parseStoredMarkdown, renderWithPositions } from '#lib/markdown/render'
import { actionItemsWithTopicsOf, type Outcome } from './view-outcomes.ts'

// Action items have no SQL table. They are list items in the notes' Markdown, so the notes always show what is done.

/**
 * An action item. `at` is the offset of its text, and `box` that of the character inside its checkbox, if any. `lines` are
 * the indexes of its text's lines.
 */
type Action = Outcome & { done: boolean; at: number; box: number | null; lines: number[] }

function rawTextOfNode(node: Nodes): string {
  if ('value' in node) return node.value
  return 'children' in node ? node.children.map(rawTextOfNode).join('') : ' '
}

const plainTextOf = (node: Nodes) => rawTextOfNode(node).replace(/\s+/g, ' ').trim()

/**
 * The action items in Markdown. They are found in the rendered notes, as on the page. Their texts come from the source,
 * because a text identifies its action, and must not change with the rendering or the language.
 */
export function findActionItems(markdown: string): Action[] {
  const source = parseStoredMarkdown(markdown)
  const items = actionItemsWithTopicsOf(renderWithPositions(source, markdown))
  const topicsByOffset = new Map(items.map(({ item, topic }) => [item.position?.start.offset, topic]))

  const actions: Action[] = []
  visit(source, 'listItem', (item) => {
    const topic = topicsByOffset.get(item.position?.start.offset)
    if (topic !== undefined) actions.push(...parseActionItem(item, markdown, topic))
  })
  return actions
}

function parseActionItem(item: ListItem, markdown: string, topic: string | null): Action[] {
  const [first] = item.children
  const text = first?.type === 'paragraph' ? plainTextOf(first) : ''
  const [start, at] = [item.position?.start.offset, first?.position?.start.offset]
  if (!text || !first?.position || start === undefined || at === undefined) return []

  const [top, bottom] = [first.position.start.line, first.position.end.line]
  const lines = Array.from({ length: bottom - top + 1 }, (_, nth) => top - 1 + nth)
  const box = typeof item.checked === 'boolean' ? markdown.indexOf('[', start) + 1 : null
  return [{ text, topic, done: item.checked === true, at, box, lines }]
}
