import type { ListItem, Nodes } from 'mdast'
import { z } from 'zod'
import { actionsHeading } from '#domains/notes/text/rules-headings'
import { topicRangesOf } from '#domains/notes/topics/rules'
import { actionItemsIn } from '#domains/notes/topics/view-action-items'
import { isElement } from '#domains/notes/topics/view-blocks'
import { parseStoredMarkdown, renderWithPositions } from '#lib/markdown/render'
import { checkbox, id } from '#lib/text/schemas'

// Action items have no SQL table. They are list items in the notes' Markdown, so the notes always show what is done.

/** An action item. `at` is the offset of its text, and `box` that of the character inside its checkbox, if any. */
type Action = { text: string; done: boolean; at: number; box: number | null }

export { actionsHeading }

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
  const blocks = renderWithPositions(source, markdown).children.filter(isElement)

  // As on the page, a label above a topic, such as the title "# Next steps", doesn't apply within it.
  const starts = [0, ...topicRangesOf({ type: 'root', children: blocks }).map(({ firstBlock }) => firstBlock)]
  const items = starts.flatMap((start, at) => actionItemsIn(blocks.slice(start, starts[at + 1])))
  const offsets = new Set(items.map(({ position }) => position?.start.offset))

  return listItemsIn(source)
    .filter(({ position }) => offsets.has(position?.start.offset))
    .flatMap((item) => parseActionItem(item, markdown))
}

function listItemsIn(node: Nodes): ListItem[] {
  const below = 'children' in node ? node.children.flatMap(listItemsIn) : []
  return node.type === 'listItem' ? [node, ...below] : below
}

function parseActionItem(item: ListItem, markdown: string): Action[] {
  const [first] = item.children
  const text = first?.type === 'paragraph' ? plainTextOf(first) : ''
  const [start, at] = [item.position?.start.offset, first?.position?.start.offset]
  if (!text || start === undefined || at === undefined) return []
  const box = typeof item.checked === 'boolean' ? markdown.indexOf('[', start) + 1 : null
  return [{ text, done: item.checked === true, at, box }]
}

/** Returns the Markdown with every action of this text marked as done or open. Null if there is no such action. */
export function withActionDone(markdown: string, text: string, done: boolean): string | null {
  const same = findActionItems(markdown).filter((action) => action.text === text)
  if (same.length === 0) return null
  // Edit from the end, so that an inserted checkbox doesn't shift the remaining offsets.
  return same
    .filter((action) => action.done !== done)
    .reduceRight(
      (before, { at, box }) =>
        box === null
          ? `${before.slice(0, at)}[x] ${before.slice(at)}`
          : before.slice(0, box) + (done ? 'x' : ' ') + before.slice(box + 1),
      markdown,
    )
}

export type OpenAction = { text: string; event: { id: string; slug: string; title: string; date: string } }

/** A request to mark an action as done or open. Its text identifies it, because the notes may have been edited. */
export const actionChange = z.object({ eventId: id, text: z.string().max(40_000), done: checkbox })

export type ActionChange = z.output<typeof actionChange>
