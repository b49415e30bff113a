import type * as Md from 'mdast'
import { CONTINUE, SKIP, visit } from 'unist-util-visit'
import { t } from '#lib/translation/t'
import { linkTargetToUrl, storedPictureUrl } from './links.ts'

/**
 * A `text` is typed into a form, so its line breaks are preserved. An `article` is often pasted from a file with
 * wrapped lines, so its lines are joined. An article can also link to other articles by their slug.
 */
export type TextKind = 'text' | 'article'

type Definition = Md.Definition | Md.FootnoteDefinition
type Link = Md.Link | Md.Image | Md.LinkReference | Md.ImageReference
type Context = { markdown: string; kind: TextKind; definitions: Map<string, Definition>; inLink: boolean }

const text = (value: string): Md.Text => ({ type: 'text', value })
const startOf = (node: Md.Node) => node.position?.start.offset ?? 0
const sourceOf = (node: Md.Node, { markdown }: Context) => markdown.slice(startOf(node), node.position?.end.offset)
const isDefinition = (node: Md.Nodes) => node.type === 'definition' || node.type === 'footnoteDefinition'
const keyOf = (node: Md.Node & Md.Association) => `${node.type.startsWith('footnote')} ${node.identifier}`

/** Rewrites a syntax tree in place wherever Markdown would drop or change what the author typed. */
export function preserveTypedText(tree: Md.Root, markdown: string, kind: TextKind): void {
  rewriteChildrenAsTyped(tree, { markdown, kind, definitions: findUsedDefinitions(tree, kind), inLink: false })
}

function rewriteChildrenAsTyped(node: Md.RootContent | Md.Root, outer: Context): void {
  if (!('children' in node)) return
  const context = node.type === 'link' ? { ...outer, inLink: true } : outer
  const parent: Md.Parent = node
  parent.children = parent.children.flatMap((child) => rewriteNodeAsTyped(child, context))
  if (context.kind === 'text') parent.children = parent.children.flatMap(withLineBreaks)
  for (const child of parent.children) rewriteChildrenAsTyped(child, context)
}

function rewriteNodeAsTyped(node: Md.RootContent, context: Context): Md.RootContent | Md.RootContent[] {
  switch (node.type) {
    case 'link':
    case 'image':
    case 'linkReference':
    case 'imageReference':
      return toLinkOrLiteralText(node, context)
    case 'definition':
    case 'footnoteDefinition':
      // An unused definition, such as "[Ana]: agreed", is shown as text. Markdown would drop it.
      if (context.definitions.get(keyOf(node)) === node) return node
      return { type: 'paragraph', children: [text(sourceOf(node, context))] }
    case 'footnoteReference':
      return context.definitions.has(keyOf(node)) ? node : text(sourceOf(node, context))
    case 'emphasis':
    case 'strong':
      return keepStarOperators(node, context)
    case 'list':
      return node.ordered ? withOriginalListNumbers(node, context) : node
    case 'listItem':
      return withCheckboxCharacter(node)
    case 'table': {
      for (const row of node.children.slice(1)) row.children = joinSplitWikiLinks(row.children)
      // Widen the table to its longest row, or cells beyond the header's width would be dropped.
      const length = Math.max(...node.children.map((row) => row.children.length))
      return { ...node, align: Array.from({ length }, (_, at) => node.align?.[at] ?? null) }
    }
    case 'code':
      // The text after the opening fence is a language only if it is one word and code follows. Otherwise it is code.
      if (!node.meta && node.value.trim()) return node
      return { ...node, value: `${[node.lang, node.meta].filter(Boolean).join(' ')}\n${node.value}`.trim() }
    default:
      return node
  }
}

/** Joins table cells that were split at the `|` of a `[[name|words]]` link. */
function joinSplitWikiLinks(cells: readonly Md.TableCell[]): Md.TableCell[] {
  const whole: Md.TableCell[] = []
  for (const cell of cells) {
    const before = whole.at(-1)
    const [end, [start, ...rest]] = [before?.children.at(-1), cell.children]
    const isSplit = end?.type === 'text' && start?.type === 'text'
    if (before && isSplit && /\[\[[^[\]|]{1,200}$/.test(end.value) && /^[^[\]|]{1,200}\]\]/.test(start.value)) {
      end.value += `|${start.value}`
      before.children.push(...rest)
    } else whole.push(cell)
  }
  return whole
}

function withLineBreaks(node: Md.RootContent): Md.RootContent[] {
  if (node.type !== 'text') return [node]
  return node.value.split(/(\n)/).map((part) => (part === '\n' ? { type: 'break' } : text(part)))
}

/** The link and footnote definitions that the text uses. If two have the same name, the first wins. */
export function findUsedDefinitions(tree: Md.Root, kind: TextKind): Map<string, Definition> {
  const all = new Map<string, Definition>()
  visit(tree, (node) => {
    if (!isDefinition(node)) return CONTINUE
    if (!all.has(keyOf(node))) all.set(keyOf(node), node)
    return SKIP
  })

  // A footnote that is used can use further definitions, so this grows during the loop.
  const texts = new Set<Md.Nodes>([tree])
  for (const root of texts)
    visit(root, (node) => {
      if (isDefinition(node) && node !== root) return SKIP
      const definition = 'identifier' in node ? all.get(keyOf(node)) : undefined
      const target = definition ?? node
      if ('url' in target && linkTargetToUrl(target.url, kind === 'article') === null) return SKIP
      if (definition) texts.add(definition)
      return CONTINUE
    })
  return new Map([...all].filter(([, definition]) => texts.has(definition)))
}

/**
 * Converts a link or picture for display. A picture from another site becomes a link, because our pages load nothing
 * from other sites. Something that only looks like a link, such as `handlers[i](event)`, stays text.
 */
function toLinkOrLiteralText(node: Link, context: Context): Md.RootContent[] {
  const target = 'url' in node ? node : context.definitions.get(keyOf(node))
  if (!target || !('url' in target)) return [text(sourceOf(node, context))]
  const url = linkTargetToUrl(target.url, context.kind === 'article')
  if (url === null) return [text(sourceOf(node, context))]
  const label = 'children' in node ? node.children : [text(node.alt || t('Picture'))]
  const children = label.length > 0 ? label : [text(target.url)]
  // Show a link's title as text, because phones and emails have no tooltips. If several links share a definition, only
  // the first shows its title.
  const title = target.title ? [text(` (${target.title})`)] : []
  if (target !== node) target.title = null
  if (!('children' in node) && storedPictureUrl.test(url))
    return [{ type: 'image', url, alt: node.alt || t('Picture') }, ...title]
  return context.inLink ? [...children, ...title] : [{ type: 'link', url, children }, ...title]
}

/** Keeps the stars in `2*3*4`, `a*b + c*d` and `2**8 or 2**16` as operators, instead of parsing them as emphasis. */
function keepStarOperators(node: Md.Emphasis | Md.Strong, context: Context): Md.RootContent[] {
  const around = context.markdown.substring(startOf(node) - 1, startOf(node) + 3)
  const [operator, pattern] = node.type === 'strong' ? ['**', /^[a-z\d]\*\*\d/i] : ['*', /^[a-z\d]\*[a-z\d]/i]
  if (!pattern.test(around)) return [node]
  return [text(operator), ...node.children.flatMap((child) => rewriteNodeAsTyped(child, context)), text(operator)]
}

/** Keeps the typed number of each list item, unless all are 1, which is Markdown's idiom for automatic numbering. */
function withOriginalListNumbers(list: Md.List, context: Context): Md.List {
  const numbers = list.children.map((item) => Number.parseInt(sourceOf(item, context), 10))
  if (numbers.every((number) => number === 1)) return list
  const children = list.children.map((item, at) =>
    at === 0 || numbers[at] === Number(numbers[at - 1]) + 1
      ? item
      : { ...item, data: { hProperties: { value: String(numbers[at]) } } },
  )
  return { ...list, children }
}

/** Shows a task's checkbox as a character (☐ or ☑), because emails and excerpts can't show an input. */
function withCheckboxCharacter(item: Md.ListItem): Md.ListItem {
  if (typeof item.checked !== 'boolean') return item
  item.children.find((child) => child.type === 'paragraph')?.children.unshift(text(item.checked ? '☑ ' : '☐ '))
  return { ...item, checked: null, data: { hProperties: { ...item.data?.hProperties, className: ['task-list-item'] } } }
}
