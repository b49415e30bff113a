import type { Nodes } from 'mdast'
import { trimSeparators } from '#domains/import/markdown/link-lines-to-resources'
import { isGenericLinkText } from '#domains/import/markdown/link-to-resource'
import { passcodeLabel } from '#domains/import/markdown/passcode-columns'
import { factLabels, isOnlyDate } from '#domains/import/sets/meeting-dates'
import { nodesIn, textOf } from '#lib/markdown/syntax-tree-helpers'
import { truncateText } from '#lib/text/schemas'
import { callDetailsIn } from './call-details-in-cell.ts'
import type { Cell, DatedRow } from './dated-rows.ts'

export const maxTitleLength = 120

/** The labels of columns that name a meeting, best first. */
const titleLabels = [
  /\b(?:title|titel|titre|título)/i,
  /\b(?:topic|subject|them[ae]|thème|sujet|tema)/i,
  /\b(?:paper|talk|book|reading|article|chapter|presentation|vortrag)/i,
]
const detailLabel =
  /\b(?:(?:speaker|presenter|author|host|lead|leader|moderator|facilitator)s?|who|by|room|status)\b|^(?:\w+ )?code$/i
const attachmentsLabel = /^(?:notes|minutes|recordings?)$/i
const credit = /[\s,(]{1,5}(?:(?:presented|led|hosted|moderated) by |(?:presenter|speaker)s?: ).*/i
const personName = /^\p{Lu}[\p{Ll}.'’-]+(?: (?:v[ao]n |de[nr]? |d[ai] )*\p{Lu}[\p{L}.'’-]+){1,2}$|^@/u

/** The cell that says what a meeting is about; undefined if none does. */
export function titleCellOf({ cells, date }: DatedRow): Cell | undefined {
  const isDetail = ({ label }: Cell) => [detailLabel, factLabels.time, factLabels.place].some((one) => one.test(label))
  const isDate = ({ text }: Cell) => cells.length > 1 && text === date.text && isOnlyDate(date)
  const worded = cells.filter((cell) => /\p{L}/u.test(wordsOf(cell)) && !isDate(cell) && !/^tb[acd]$/i.test(cell.text))
  const others = worded.filter((cell) => !isDetail(cell) && !listsAttachments(cell))

  const labeled = titleLabels.flatMap((label) => [...others, ...worded].filter((cell) => label.test(cell.label)))
  return labeled[0] ?? others.find((cell) => !personName.test(cell.text)) ?? others[0]
}

const listsAttachments = ({ label, nodes }: Cell) =>
  attachmentsLabel.test(label) && nodes.some((node) => textWithoutGenericLinks(node) === gap)

/** Stands for a link that is left out, until its brackets are removed too. */
const gap = '\uFDD0'
const attachment =
  /^\W*(?:notes|minutes|agenda|meeting|zoom|join|summary|youtube|arxiv|rsvp|meetup|handout|screencast)\W*$/i

/** The words of a cell that may be a title. They end at a call's link or passcode. */
export function wordsOf(cell: Cell): string {
  if (passcodeLabel.test(cell.label)) return ''

  // The call's link may be in another cell.
  const details = callDetailsIn(cell, { hasCall: true })
  if (details.length === 0) return wordsOfNodes(cell.nodes)

  const isCall = (node: Nodes) => node.type === 'link' && details.some(({ url }) => url === node.url)
  const last = cell.nodes.findIndex((node) => nodesIn(node).some(isCall))
  const [words = ''] = wordsOfNodes(last < 0 ? cell.nodes : cell.nodes.slice(0, last + 1)).split(passcodeLabel, 1)
  return trimSeparators(words.replace(/\([^()]*$/, ''))
}

/** The text without addresses, links such as "Slides", and the brackets that hold those. */
function wordsOfNodes(nodes: readonly Nodes[]): string {
  const text = trimSeparators(
    nodes
      .map(textWithoutGenericLinks)
      .join('')
      .replace(/https?:[^\s)]+/g, gap),
  )
  const bare = text.replace(/\([^()]*\)|\[[^[\]]*\]/g, (brackets) => (brackets.includes(gap) ? '' : brackets))
  return trimSeparators(bare.replace(new RegExp(`${gap}(?:(?:[ ,|/&]|and)*${gap})*`, 'g'), ''))
}

function textWithoutGenericLinks(node: Nodes): string {
  const text = textOf(node)
  if (node.type === 'link' && (isGenericLinkText(text) || attachment.test(text))) return gap
  return 'children' in node ? node.children.map(textWithoutGenericLinks).join('') : text
}

/** Reduces a cell's words to a title, leaving out who presents and what describes it. */
export function shortTitleOf(words: string, cell: Cell): string {
  // A date with a time zone takes its closing bracket with it.
  const whole = words.replace(/(?:^| )\((?: |$)/, ' ').replace(/^(?:.*[,;] )?(?:title|topic|paper): /i, '')
  const text = trimSeparators(whole.replace(credit, '')) || words
  const title = (quotedTitleIn(text) ?? markedTitleIn(text, cell) ?? text).replace(/^["“]([^"”]+)["”]$/, '$1')
  if (title.length <= maxTitleLength) return title

  const [start = ''] = title.split(/(?<=.{10}\p{L}{3})\. |(?<=.{25})(?:(?<=[?!]) | \p{Pd} |[:;] | \()/u, 1)
  return start.length <= maxTitleLength ? start : `${truncateText(start, maxTitleLength - 1).replace(/\s\S*$/, '')}…`
}

/** The quoted words, if only a name stands beside them, as in `Ana Lima - "Green Tea"`. */
function quotedTitleIn(text: string): string | undefined {
  const [quote = '', title] = /["“„«]([^"“”„«»]+)["“”»]/.exec(text) ?? []
  const rest = text.replace(quote, '').replace(/[()]|^ (?:by|von) | (?:on|über) $/g, '')
  return personName.test(trimSeparators(rest)) ? title?.trim() : undefined
}

/** The link or emphasis that is a title by itself, as in "[Why kettles sing](…) - Ana". */
function markedTitleIn(text: string, { nodes }: Cell): string | undefined {
  const marked = nodes.flatMap(nodesIn).filter(({ type }) => /^(?:link|strong|emphasis)$/.test(type))

  const title = marked.find((node) => {
    const words = trimSeparators(textOf(node))
    const [before = '', after] = text.split(words)
    if (after === undefined || personName.test(words)) return false
    if (node.type === 'strong' && words.length >= 15) return true

    const standsAlone = !/[\p{L}&] ?$|\([^()]*$/u.test(before) && !/^ ?(?!by )[\p{Ll}&]|^\W*[Pp]art\b/u.test(after)
    const followsSpeaker = personName.test(trimSeparators(before)) && words.includes(' ') && after === ''
    return standsAlone && (followsSpeaker || words.length >= Math.min(25, text.length / 3))
  })
  return title && trimSeparators(textOf(title))
}
