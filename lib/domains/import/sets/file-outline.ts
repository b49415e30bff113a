import { decodeHTMLStrict } from 'entities'
import { mayInvite } from '#domains/import/calls/remove-call-details-from-text'
import { findDateInPath, findDay, findMonth } from '#domains/import/find-dates-and-times'
import { splitFrontMatter } from '#domains/import/markdown/front-matter'
import { removeHiddenContent } from '#domains/import/markdown/hidden-content'
import { isGenericLinkText } from '#domains/import/markdown/link-to-resource'
import { baseNameOf } from '#domains/import/markdown/parse-into-sections'
import { withoutFencedCode } from '#domains/import/markdown/to-standard-markdown'
import type { FactLine } from '#domains/import/planned-item-types'
import { findUrls } from '#lib/markdown/urls'
import { unwrapUrl } from '#lib/text/unwrap-url'
import { type SourceLine, unrelatedDateLabel } from './meeting-dates.ts'

/** What the decisions for a set need of a file. It comes from lines, as the syntax trees of a set may not fit in memory. */
export type Outline = ReturnType<typeof outlineOf>

/** Matches the sources in which site generators keep the day of posting. */
export const postingDaySource = /^(?:name|field:(?:date|pub\w*|post\w*))$/

/** A heading or label in lower case, without numbering and signs. */
export const labelKeyOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/^\P{L}+/u, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu)
    ?.join(' ') ?? ''

const withoutMarkup = (line = '', length = 300) =>
  decodeHTMLStrict(
    line
      .replace(/!?\[([^[\]]{0,300})\](?:\([^()]{0,2000}\)|\[\w*\])/g, '$1')
      .replace(/<\/?br ?\/?>/g, ', ')
      .replace(/<(?!http)[^<>]*>|:[a-z][a-z_-]+:|[*`\\]/g, ''),
  )
    .replace(/^[\s#>|+-]+|[\s#|,]{1,99}$/g, '')
    .slice(0, length)

export function outlineOf(file: string, text: string, dayFirst: boolean | null) {
  const { data, body } = splitFrontMatter(removeHiddenContent(text.slice(0, 80_000), false).shown, { warn() {} })
  const lines = body.split('\n').flatMap((raw, at, all) => {
    const isHeading = /^#|^\s*<h\d/.test(raw) || /^(?:={3,}|-{3,})\s*$/.test(all[at + 1] ?? '')
    const words = withoutMarkup(raw.slice(0, 3000))
    return /[\p{L}\d]/u.test(words) ? { raw, text: words, line: at + 1, isHeading } : []
  })
  const unfenced = withoutFencedCode(body).split('\n')
  const factLines = lines.filter(({ line }) => unfenced[line - 1])
  const sources = new Map<string, FactLine>()
  const add = (source: string, { text, line }: SourceLine, written = findDay(text)) => {
    if (!sources.has(source)) sources.set(source, { source, text, line, written, day: '' })
  }
  add('name', { text: baseNameOf(file).replace(/(?<!\d)[-_]|[-_](?!\d)/g, ' '), line: null }, findDateInPath(file))
  for (const [key, field] of data) add(key === 'title' ? key : `field:${key}`, field)
  if (factLines[0]?.isHeading) add('title', factLines[0])
  const subtitle = factLines.filter(({ isHeading }) => isHeading)[1]
  if (subtitle) add('subtitle', subtitle)
  for (const [at, { text, line, isHeading }] of factLines.slice(0, 60).entries()) {
    const [, label, value = ''] =
      /^\P{L}{0,4}(\p{L}[\p{L}\p{M} &/]{1,23}?) {0,40}[:：|](?!\/\/) *(.+)/u.exec(text) ?? []
    // An exclamation is a remark above the fact, as in "Note the new room!"
    const next = factLines.slice(at + 1, at + 3).find((below) => !below.text.endsWith('!'))
    if (label) add(`label:${labelKeyOf(label)}`, { text: value, line })
    if (isHeading && at > 0 && next && !next.isHeading) add(`heading:${labelKeyOf(text)}`, next)
  }
  const month = findMonth(file)?.dates[0]
  const near = [...sources.values()].find(({ written }) => written)?.written?.dates[0] ?? month
  const firstDate = factLines.slice(0, 12).find(({ text }) => !unrelatedDateLabel.test(text) && findDay(text, near))
  if (firstDate) add('text', firstDate)
  for (const candidate of sources.values()) {
    candidate.written ??= findDay(candidate.text, near)
    const { dates = [] } = candidate.written ?? {}
    candidate.day = dates.find((date) => date === near) ?? dates.at(dayFirst ? -1 : 0) ?? ''
  }
  const isItem = (at: number) => /^\s*(?:[-*+]|\d+\.) /.test(lines[at]?.raw ?? '')
  const prose = lines.filter(({ isHeading }) => !isHeading)
  const fileLinks = prose.filter(({ raw }) => /^[\s\d.*+|-]*\[[^\]]+\]\((?![a-z]+:|#)/.test(raw))
  const isDated = sources.get('name')?.day || month || data.has('date')
  const isIndex = fileLinks.length > 0.8 * prose.length && file.includes('/') && !isDated
  // Below the second heading, only a visible URL may be the call's link. Links with words name speakers or topics.
  const topLines = lines
    .slice(0, 10)
    .filter(({ line, text }) => line < (subtitle?.line ?? Infinity) || text.includes('/'))
  const fields = [...data.values()].flatMap(({ values }) => values)
  const top = [...fields, ...topLines.map(({ raw }) => raw)].join(' ')
  const topUrls = findUrls(top.replace(/\]\(|\*/g, ' ').replaceAll('\\', '')).map(({ url }) => unwrapUrl(url))
  const sentences = [...fields, body].flatMap((text) => text.split(/\n|(?<=[.!?]) (?=\p{Lu})|<\/p>/u))
  const mentioned = topUrls.slice(0, 200).filter((url) => isOnlyMentioned(url, sentences))
  const dated = [...sources.values()].filter(({ day, source }) => day && postingDaySource.test(source))
  const postingLine = dated.find(({ source }) => source !== 'name' || data.has('layout') || file.includes('_posts/'))
  const headings = lines
    .filter(({ isHeading }, at) => isHeading || (!isItem(at) && isItem(at + 1)))
    .map(({ text }) => labelKeyOf(text))
  const checked = lines.flatMap(({ text }) => (/^\[x\] /i.test(text) ? labelKeyOf(text.slice(4)) : []))
  const boxes = lines.flatMap(({ text }) => (/^\[[ x]\] /i.test(text) ? labelKeyOf(text.slice(4)) : []))
  const hasFrontMatter = data.has('title')
  return { file, sources, month, postingLine, hasFrontMatter, isIndex, headings, checked, boxes, topUrls, mentioned }
}

/** Whether a link always has its own label, inside a sentence that invites no one. */
function isOnlyMentioned(url: string, sentences: readonly string[]): boolean {
  const definition = sentences.find((one) => one.includes(url) && /^\[[^\]]+\]:/.test(one))
  const marks = [url, definition?.split(':')[0] ?? url]
  const hasLink = (text: string) => marks.some((mark) => text.toLowerCase().includes(mark.toLowerCase()))
  const uses = sentences.filter((one) => one !== definition && hasLink(one))

  const isMention = (sentence: string) => {
    const links = /\[[^[\]]*\](?:\([^()]*\)|\[[^[\]]*\])?|<a\b.*?<\/a>/g
    const lacksLabel = sentence.match(links)?.some((link) => hasLink(link) && isGenericLinkText(withoutMarkup(link)))
    const around = sentence.replace(/^[^[<]*:/, '').replace(links, '')
    const text = withoutMarkup(sentence, Infinity)
    if (lacksLabel || /:\/\/|\.\w+\//.test(text)) return false

    return /\p{L},? +\p{L}/u.test(withoutMarkup(around)) && !mayInvite(text)
  }
  return uses.length > 0 && uses.every((one) => one.length < 3000 && isMention(one))
}

/** Counts the files that have each value. */
export function countFilesByValue<T>(
  files: readonly T[],
  valuesOf: (file: T) => Iterable<string>,
): Map<string, number> {
  const counts = new Map<string, number>()
  for (const file of files) for (const value of new Set(valuesOf(file))) counts.set(value, (counts.get(value) ?? 0) + 1)
  return counts
}
