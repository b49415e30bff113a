import type { Element, ElementContent } from 'hast'
import { votesSuffix } from '#domains/notes/text/rules-headings'
import { textOf } from '#lib/markdown/excerpt'
import { t, tIn } from '#lib/translation/t'
import { isLabelOfActions } from './view-action-items.ts'
import { blockTextOf, checkboxPrefix, contentOf, isElement, isList, linesOf, listsIn } from './view-blocks.ts'
import { type NotesPart, partKindOfPrefix } from './view-group-blocks-by-label.ts'
import { isShortLineAboveList } from './view-outline.ts'

/** Parts of one kind as readers get them: without the writer's labels. `anchors` are the ids that those labels had. */
export type ShownPart = { kind: NotesPart['kind']; blocks: Element[]; anchors: string[] }

/** Joins neighboring parts of the same kind, and prepares their blocks for display. */
export function shownPartsOf(parts: readonly NotesPart[]): ShownPart[] {
  const shown: ShownPart[] = []

  for (const part of parts) {
    const id = part.isTitled && part.blocks[0]?.properties.id
    const anchors = id ? [String(id)] : []
    const blocks = styledBlocksOf(part.kind, withoutLabels(part))

    const last = shown.at(-1)
    if (last?.kind === part.kind) {
      last.blocks.push(...blocks)
      last.anchors.push(...anchors)
    } else shown.push({ kind: part.kind, blocks, anchors })
  }

  // A template often leaves a title with nothing below it.
  return shown.filter(({ blocks }) => blocks.length > 0)
}

/** Our label for a part; null for plain text. */
export function labelOfPart({ kind, blocks }: ShownPart, hadClosingRound: boolean): string | null {
  const labels = {
    text: null,
    question: null,
    takeaways: t('Takeaways'),
    decisions: t('Decided'),
    actions: areAllDone(blocks) ? tIn('actions in notes', 'Done') : tIn('actions in notes', 'To do'),
    links: t('Links'),
    closing: hadClosingRound ? t('Closing round') : t('Takeaways'),
    unreached: t('Not reached'),
  }

  return labels[kind]
}

function areAllDone(blocks: readonly Element[]): boolean {
  const lines = blocks.filter(isList).flatMap(linesOf)
  return lines.length > 0 && lines.every((line) => blockTextOf(line).startsWith('☑'))
}

function withoutLabels({ kind, blocks, isTitled }: NotesPart): Element[] {
  if (isTitled) return blocks.slice(1)
  if (kind === 'text' || kind === 'question') return blocks

  return blocks.flatMap((block) => {
    const lines = linesOf(block)
      .flatMap((line) => (isLabelOfActions(line) ? listsIn(line).flatMap(linesOf) : line))
      .map((line) =>
        partKindOfPrefix(blockTextOf(line).replace(checkboxPrefix, '')) === kind ? withoutPrefix(line) : line,
      )
    return block.tagName === 'p' ? lines : { ...block, children: lines }
  })
}

/** Removes a line's text up to its first colon, and the spaces after it. The label may be in bold. A checkbox stays. */
function withoutPrefix(line: Element): Element {
  let state: 'in-label' | 'after-colon' | 'done' = 'in-label'

  const cutText = (value: string): string => {
    const box = state === 'in-label' ? (checkboxPrefix.exec(value)?.[0] ?? '') : ''
    if (state === 'in-label' && !value.includes(':')) return box

    const rest = (state === 'in-label' ? value.slice(value.indexOf(':') + 1) : value).trimStart()
    state = rest === '' ? 'after-colon' : 'done'
    return box + rest
  }

  const cut = (node: ElementContent): ElementContent[] => {
    if (state === 'done') return [node]
    if (!isElement(node)) return [text(cutText(textOf(node)))]
    if (node.children.length === 0) return [node]

    const rest = { ...node, children: node.children.flatMap(cut) }
    return textOf(rest) === '' && !rest.children.some(isElement) ? [] : [rest]
  }

  return { ...line, children: line.children.flatMap(cut) }
}

function styledBlocksOf(kind: NotesPart['kind'], blocks: Element[]): Element[] {
  if (kind === 'unreached') return blocks.map(withStyledVotes)
  if (kind === 'actions') return blocks.map(withStyledCheckboxes)
  if (kind === 'links') return blocks.map((block) => (hasOnlyLinks(block) ? withClass(block, 'notes-run') : block))

  return blocks.map((block, at) =>
    isShortLineAboveList(block, blocks[at + 1]) ? withClass(block, 'notes-lead-in') : block,
  )
}

const withClass = (block: Element, name: string): Element => ({ ...block, properties: { className: [name] } })

/** Whether a list has only links, without remarks. They then share a line. */
function hasOnlyLinks(block: Element): boolean {
  const isLink = (node: ElementContent) => isElement(node) && node.tagName === 'a'
  return block.tagName === 'ul' && linesOf(block).every((line) => contentOf(line).every(isLink))
}

const text = (value: string): ElementContent => ({ type: 'text', value })
const span = (className: string, value: string): Element => ({
  type: 'element',
  tagName: 'span',
  properties: { className: [className] },
  children: [text(value)],
})

/** Applies `replace` to the text on the first line of each list item. */
function replaceListItemTexts(list: Element, replace: (value: string) => ElementContent[]): Element {
  const edit = (parent: Element): Element => {
    const [first] = contentOf(parent)
    const children = parent.children.flatMap((node) => {
      if (node.type === 'text') return replace(node.value)
      return node === first && isElement(node) && node.tagName === 'p' ? edit(node) : node
    })
    return { ...parent, children }
  }
  return isList(list) ? { ...list, children: list.children.map((item) => (isElement(item) ? edit(item) : item)) } : list
}

/** Wraps the vote counts of unreached topics in a span for styling, and removes "(0 votes)". */
const withStyledVotes = (block: Element) =>
  replaceListItemTexts(block, (value) => {
    const found = votesSuffix.exec(value)
    if (!found) return [text(value)]
    const votes = found[2] === '0' ? [] : [text(' '), span('notes-votes', found[1] ?? '')]
    return [text(value.slice(0, found.index)), ...votes, text('\n')]
  })

/** Wraps an action's ☐ or ☑ character in a span, so that the page can style it as a checkbox. */
const withStyledCheckboxes = (block: Element) =>
  replaceListItemTexts(block, (value) =>
    checkboxPrefix.test(value)
      ? [span(value.startsWith('☑') ? 'notes-done' : 'notes-open', value.slice(0, 2)), text(value.slice(2))]
      : [text(value)],
  )
