import type { Element, ElementContent } from 'hast'
import { toString as textIn } from 'hast-util-to-string'

// Word and Google Docs put a list's items on the clipboard side by side, each with its level. Markdown needs them nested.

/** `number` is null for a bullet. */
type Item = { element: Element; level: number; number: number | null }

const anElement = (tagName: string, children: ElementContent[], properties = {}): Element => ({
  type: 'element',
  tagName,
  properties,
  children,
})

const isBlank = (node: ElementContent) => node.type !== 'element' && (node.type !== 'text' || !node.value.trim())

/** These siblings, with each run of lists or of Word's list paragraphs as properly nested lists. */
export function withNestedLists(nodes: readonly ElementContent[]): ElementContent[] {
  const result: ElementContent[] = []
  let run: Item[] = []

  for (const node of nodes) {
    const items = itemsOf(node, 0, null)
    if (items) run.push(...items)
    else if (run.length === 0 || !isBlank(node)) {
      result.push(...listsOf(run), node)
      run = []
    }
  }
  return [...result, ...listsOf(run)]
}

/** The items in a node; null if it has anything else. `depth` counts the lists around it. */
function itemsOf(node: ElementContent, depth: number, number: number | null): Item[] | null {
  if (node.type !== 'element') return null
  const { tagName, properties, children } = node

  if (tagName === 'p') return wordItemsOf(node)
  if (tagName === 'li') {
    const level = Number(properties.ariaLevel ?? properties.dataAriaLevel) || depth
    return [{ element: node, level, number }]
  }
  if (!/^(?:ul|ol|div)$/.test(tagName)) return null

  const start = tagName === 'ol' ? Number(properties.start) || 1 : null
  const inner = children.filter((child) => !isBlank(child))
  const items = inner.map((child) => itemsOf(child, tagName === 'div' ? depth : depth + 1, start))
  return items.length > 0 && items.every((some) => some !== null) ? items.flat() : null
}

/** Word writes an item as a paragraph, which begins with its bullet or number between two conditional comments. */
function wordItemsOf({ properties, children }: Element): Item[] | null {
  const level = /mso-list:\s*l\d+\s+level(\d)/.exec(String(properties.style))?.[1]
  if (!level) return null

  const wordsStart = children.findIndex((child) => child.type === 'comment' && child.value === '[endif]') + 1
  const marker = textIn(
    anElement(
      'span',
      children.slice(0, wordsStart).filter(({ type }) => type !== 'comment'),
    ),
  )
  const number = /\d|\p{L}[.)]/u.test(marker) ? Number.parseInt(marker, 10) || 1 : null

  return [{ element: anElement('li', children.slice(wordsStart)), level: Number(level), number }]
}

/** Each item takes the deeper ones that follow it. */
function listsOf(items: readonly Item[]): Element[] {
  const lists: Element[] = []

  for (let at = 0, item = items[0]; item; item = items[at]) {
    const { element, level, number } = item
    const firstDeeper = ++at
    while ((items[at]?.level ?? -1) > level) at++

    const tagName = number === null ? 'ul' : 'ol'
    if (lists.at(-1)?.tagName !== tagName) lists.push(anElement(tagName, [], { start: number }))
    lists.at(-1)?.children.push(anElement('li', [...element.children, ...listsOf(items.slice(firstDeeper, at))]))
  }
  return lists
}
