import type { Nodes, RootContent } from 'mdast'
import type { PlannedResource } from '#domains/import/planned-item-types'
import type { ResourceKind } from '#domains/resources/library/view'
import { lineOf, textOf } from '#lib/markdown/syntax-tree-helpers'
import { leadingSentences } from '#lib/text/leading-sentences'
import { t } from '#lib/translation/t'
import { countLinkFields, isGenericLinkText, isUrlText, linkFromFields, resourceOf } from './link-to-resource.ts'
import type { Document } from './parse-into-sections.ts'
import { findTitleBeforeLabel } from './title-before-label.ts'
import { externalUrlOf } from './to-site-markdown.ts'

/**
 * A span of text. For a link, `target` is its destination as written, and `url` is its web address, which is empty if
 * the link has none or points to an imported file.
 */
type TextSpan = { text: string; url?: string; target?: string; isEmphasized?: boolean }

/** A list item, table row or line that may describe a resource. `under` has the texts of its parent list items. */
export type ResourceCandidate = {
  line: number
  runs: TextSpan[]
  text: string
  under: string[]
  listed: boolean
  /** The cells of a table's row, by their lowercase headers. */
  cells?: Map<string, string>
  /** How many lines of its list or table begin their links with the same words. */
  linesWithSameLink?: number
}

function textSpansOf(node: Nodes): TextSpan[] {
  if (node.type === 'strong' || node.type === 'emphasis') {
    const spans = node.children.flatMap(textSpansOf)
    return spans.some(({ target }) => target !== undefined) ? spans : [{ text: textOf(node), isEmphasized: true }]
  }
  if (node.type !== 'link') return 'children' in node ? node.children.flatMap(textSpansOf) : [{ text: textOf(node) }]
  const [text, url] = [textOf(node).trim(), externalUrlOf(node.url)]
  return text ? [{ text, target: node.url, url: url?.startsWith('http') ? url : '' }] : []
}

export function linesIn(node: RootContent): ResourceCandidate[] {
  const lines = linesUnder(node, [])
  for (const same of Map.groupBy(lines, ({ runs }) => runs.find(({ url }) => url)?.text.toLowerCase()).values())
    for (const line of same) line.linesWithSameLink = same.length
  return lines
}

function linesUnder(node: RootContent, under: string[]): ResourceCandidate[] {
  if (node.type === 'list')
    return node.children.flatMap((item) => {
      const own = item.children.filter(({ type }) => type === 'paragraph')
      const runs = own.flatMap((paragraph) => [...textSpansOf(paragraph), { text: ' ' }])
      const text = trimmedTextOf(runs)
      const inner = runs.some(({ url }) => url !== undefined) ? under : [...under, text]
      const nested = item.children.filter(({ type }) => type === 'list').flatMap((list) => linesUnder(list, inner))
      const isGroup = inner !== under && nested.some(hasLink)
      return [...(isGroup ? [] : [{ line: lineOf(item), runs, text, under, listed: true }]), ...nested]
    })
  if (node.type === 'table') {
    const texts = node.children.map((row) => row.children.map((cell) => textOf(cell).trim()))
    // A title may stand above the header.
    const headerAt = Math.max(
      0,
      texts.slice(0, 5).findIndex((cells) => countLinkFields(cells) > 1),
    )
    const [header = [], ...rows] = texts.slice(headerAt)
    return node.children.slice(headerAt + 1).map((row, nth) => {
      const runs = row.children.flatMap((cell) => [...textSpansOf(cell), { text: ' - ' }])
      const cells = new Map(rows[nth]?.map((text, at) => [header[at]?.toLowerCase() ?? '', text]))
      return { line: lineOf(row), runs, text: trimmedTextOf(runs), under, listed: true, cells }
    })
  }
  if (node.type !== 'paragraph') return []
  const lines: TextSpan[][] = [[]]
  for (const run of textSpansOf(node))
    for (const [at, text] of (run.url === undefined ? run.text.split('\n') : [run.text]).entries()) {
      if (at > 0) lines.push([])
      lines.at(-1)?.push({ ...run, text })
    }
  // A paragraph counts as a list if most lines are links. Otherwise it is prose that happens to have links.
  const listed = lines.filter(isLinkEntry).length > lines.length / 2
  return lines.map((runs, at) => ({ line: lineOf(node) + at, runs, text: trimmedTextOf(runs), under, listed }))
}

/** Whether a line begins with a link, has a bare URL, or cites a work. */
function isLinkEntry(runs: TextSpan[]): boolean {
  if (findTitleBeforeLabel({ runs })?.isMarked) return true
  return runs.some(({ text, url }, at) => url && (isUrlText(text) || trimmedTextOf(runs.slice(0, at)) === ''))
}

export const hasLink = ({ runs }: ResourceCandidate): boolean => runs.some(({ url }) => url)

const trimmedTextOf = (runs: readonly TextSpan[]) => trimSeparators(runs.map(({ text }) => text).join(''))

/** A text on one line, without the separators and emoji around it. */
export function trimSeparators(written: string): string {
  const text = written.replace(/\s+/g, ' ').slice(0, 2000)
  return text.replace(/^(?::\w+:|[\s\p{Pd}:|,·\p{Extended_Pictographic}]|\uFE0F|\.(?!\w))+|[\s\p{Pd}:|,·]{1,20}$/gu, '')
}

/** Whether a line only links within its own file or to other files, as a table of contents does. */
export function isInternalLinkLine({ runs }: ResourceCandidate): boolean {
  const links = runs.filter(({ target }) => target !== undefined)
  const isInner = ({ target = '' }: TextSpan) => target !== '' && !externalUrlOf(target)
  return links.length > 0 && links.every(isInner) && trimmedTextOf(runs.filter((run) => !links.includes(run))) === ''
}

type LineContext = {
  tags: string[]
  type?: ResourceKind | undefined
  /** Whether the line is prose that also stays in a page or site text. Otherwise it is a "title: description" entry. */
  inText?: boolean
}

export function resourceOfLine(
  line: ResourceCandidate,
  { reading }: Document,
  { tags, type, inText }: LineContext,
): PlannedResource {
  const { title, description, url, isAround } = splitLinkLine(line, type)
  const origin = { file: reading.file, line: line.line }
  const columns = linkFromFields(line.cells ?? new Map(), origin)
  const common = {
    ...origin,
    type,
    title,
    url,
    author: columns.author,
    year: columns.year,
    tags: [...tags, ...line.under],
  }

  const work = findTitleBeforeLabel(line, columns)
  // In prose, plain words before a link are a sentence.
  if (work && (work.isMarked || !inText)) {
    // Up to 0.15.0, the label was the title, so the link may have become a suggestion, and been dismissed.
    const formerKey = inText || isGenericLinkText(title) ? `resource:${url}:suggested` : undefined
    const description = textBesideTitle(line, work.title)
    return resourceOf({ ...common, title: work.title, description, year: common.year ?? work.year, formerKey })
  }
  if (inText) {
    const sentences = leadingSentences(description)
    // Words that begin in lowercase are part of a sentence, and no title.
    const status = url && !type && /^\p{Ll}/u.test(title) ? 'suggested' : undefined
    return resourceOf({ ...common, status, description: isAround && !sentences.includes(title) ? '' : sentences })
  }
  // A label in brackets becomes a tag, as in "[Title](…) [fr]".
  const label = /^\[([^[\]]{1,30})\]$/.exec(description)?.[1]
  if (label) return resourceOf({ ...common, tags: [...common.tags, label] })
  // Drop a description that has only links, as in "[Title](…) ([Comments](…))", with a warning.
  const [, second, ...others] = line.runs.filter((run) => /[\p{L}\p{N}]/u.test(run.text))
  if (!second?.url || isAround || second.url === url || !others.every((run) => run.url))
    return resourceOf({ ...common, description })
  for (const { text, url = '' } of [second, ...others])
    reading.warn(line.line, t('A resource has one link, so we left out “{text}”: {url}', { text, url }))
  return resourceOf(common)
}

/** A line without its title and its first link, and without the marks that they leave. */
function textBesideTitle({ runs }: ResourceCandidate, title: string): string {
  const others = runs.toSpliced(
    runs.findIndex(({ url }) => url),
    1,
  )
  const text = trimmedTextOf(others.map(withUrlSpelled)).replace(title, '')
  const leftMarks = /["“„«][ .,]*["“”»]\.?|\[\]|\(\)|^;|;$|(?<=\p{Pd}) +\p{Pd}|(?<=\.) \.(?!\S)|(?<=\(), /gu
  const rest = trimSeparators(text.replace(leftMarks, ''))
  // The year has a field of its own.
  return /\p{L}/u.test(rest) ? rest : ''
}

/** Spells out a link's URL, since a description is plain text. */
const withUrlSpelled = (run: TextSpan) => (run.url && !isUrlText(run.text) ? { text: `${run.text} (${run.url})` } : run)

/** The parts of a line with a link. `isAround` means the link is mid-sentence, so the whole line is the description. */
type Parts = { title: string; description: string; url?: string | undefined; isAround?: boolean }

function splitLinkLine({ runs, text }: ResourceCandidate, type: ResourceKind | undefined): Parts {
  const at = runs.findIndex(({ url }) => url)
  const link = runs[at]
  if (!link) {
    const [title = '', ...rest] = text.split(/ \p{Pd} /u)
    return { title, description: rest.join(' – ') }
  }
  const { url } = link
  const before = runs.slice(0, at)
  const spelled = runs.slice(at + 1).map(withUrlSpelled)
  const [lead, after] = [trimmedTextOf(before), trimmedTextOf(spelled).replace(/^\(([^()]*)\)$/, '$1')]
  if (isUrlText(link.text)) return { url, title: (lead || after).replace(/^; ?| ?;$/g, ''), description: lead && after }
  // The text before the colon is the title, as in "Two generals: [a video](…)".
  if (type && /:\s*$/.test(before.at(-1)?.text ?? '')) return { url, title: lead, description: link.text }
  if (!lead) return { url, title: link.text, description: after }
  return { url, title: link.text, description: trimmedTextOf([...before, link, ...spelled]), isAround: true }
}
