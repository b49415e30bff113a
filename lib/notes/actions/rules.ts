import type { ListItem, Nodes } from 'mdast'
import { parseStored } from '../../markdown/render.ts'

// Actions have no table: they are list items of the notes, so the notes always show what is done.

/** An action in a text. `at` is where its words begin, and `box` where the mark inside its box is, if it has one. */
type Action = { text: string; done: boolean; at: number; box: number | null }

/** A heading whose list items are actions. It is no topic. */
export const actionsHeading = /^(?:actions?|action items?|to[- ]?dos?|next steps?):?$/i

function wordsOf(node: Nodes): string {
  if ('value' in node) return node.value
  return 'children' in node ? node.children.map(wordsOf).join('') : ' '
}

const plain = (node: Nodes) => wordsOf(node).replace(/\s+/g, ' ').trim()

/** The actions of a text: list items with a box, and the items under a heading such as "Actions". */
export function actionsIn(markdown: string): Action[] {
  const found: Action[] = []
  const visit = (node: Nodes, listed: boolean) => {
    if (node.type !== 'list') return
    for (const item of node.children) {
      if (listed || typeof item.checked === 'boolean') found.push(...actionOf(item, markdown))
      for (const child of item.children) visit(child, false)
    }
  }
  let listed = false
  for (const node of parseStored(markdown).children) {
    if (node.type === 'heading') listed = actionsHeading.test(plain(node))
    visit(node, listed)
  }
  return found
}

function actionOf(item: ListItem, markdown: string): Action[] {
  const [first] = item.children
  const text = first?.type === 'paragraph' ? plain(first) : ''
  const [start, at] = [item.position?.start.offset, first?.position?.start.offset]
  if (!text || start === undefined || at === undefined) return []
  const box = typeof item.checked === 'boolean' ? markdown.indexOf('[', start) + 1 : null
  return [{ text, done: item.checked === true, at, box }]
}

/** The text with every action of these words checked off, or open again. Null if it has no such action. */
export function withAction(markdown: string, text: string, done: boolean): string | null {
  const same = actionsIn(markdown).filter((action) => action.text === text)
  if (same.length === 0) return null
  // From the end, so that a new box does not move the others.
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
