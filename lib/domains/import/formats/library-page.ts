import type { RootContent } from 'mdast'
import { findDate, findDateInPath, findLabeledDate, resolveDate } from '#domains/import/find-dates-and-times'
import { type FrontMatter, listOrReportUnusedFields, popFrontMatterField } from '#domains/import/markdown/front-matter'
import { hasLink, linesIn, resourceOfLine, trimSeparators } from '#domains/import/markdown/link-lines-to-resources'
import { baseNameOf, type Document } from '#domains/import/markdown/parse-into-sections'
import { coverOf, toSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import type { Item, PlannedEntry } from '#domains/import/planned-item-types'
import { textOf } from '#lib/markdown/syntax-tree-helpers'
import { leadingSentences } from '#lib/text/leading-sentences'
import { truncateText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

/** Removes `lead` from the start of a text, since a page already shows its description above the text. */
export function withoutLeadingDescription(markdown: string, lead: string): string {
  const rest = markdown.startsWith(lead) ? markdown.slice(lead.length) : ''
  return (/^\s/.test(rest) && rest.trim()) || markdown
}

export function plannedPageOf(file: string, type: PlannedEntry['type'], title: string, markdown: string): PlannedEntry {
  const blank = { description: '', aliases: [], sources: [], ideas: [], tags: [] }
  return { kind: 'entry', key: '', file, line: null, type, title, markdown, ...blank }
}

/** Reads an article or study notes. Titled links in study notes also become resources, except in a vault. */
export function readPage(document: Document): Item[] {
  const { data, blocks, root, reading } = document
  const { file, inVault } = reading
  const isNote = inVault || (!data.has('title') && (/\.te?xt$/i.test(file) || document.body.includes('[[')))
  const [first] = blocks
  const named = popFrontMatterField(data, 'title')?.text
  const heading =
    first?.type === 'heading' && first.depth === 1 && root.children.length === 1 ? textOf(first).trim() : ''
  // In Obsidian, the name of a file is its title.
  const title = named ?? (inVault ? baseNameOf(file) : heading || titleOfFile(file, openingTextOf(blocks)))
  const text = toSiteMarkdown(heading === title ? blocks.slice(1) : blocks, document, isNote ? 'lines' : 'article')
  const entry: PlannedEntry = {
    ...plannedPageOf(file, isNote ? 'study-notes' : 'article', title, ''),
    // Generate no description for study notes, since their first lines rarely summarize them.
    description:
      popFrontMatterField(data, 'description', 'summary', 'excerpt', 'subtitle')?.text ??
      (isNote ? '' : descriptionOf(blocks)),
    author: popFrontMatterField(data, 'author', 'authors')?.text,
    day: dayOfPage(document),
    aliases: popFrontMatterField(data, 'aliases', 'alias')?.values ?? [],
    tags: [...tagsIn(data, inVault), ...(inVault ? hashtagsIn(blocks) : [])],
    ideas: isNote ? questionsIn(blocks) : [],
  }
  const cover = coverOf(document)
  const parts = [cover, listOrReportUnusedFields(data, reading), withoutLeadingDescription(text, entry.description)]
  entry.markdown = parts.filter(Boolean).join('\n\n')
  const links = isNote && !inVault ? blocks.flatMap((block) => linesIn(block)).filter(hasLink) : []
  const resources = links.map((line) => resourceOfLine(line, document, { tags: entry.tags, inText: true }))

  // The page keeps every link, so one without a title needs no review.
  return [entry, ...resources.filter(({ status }) => status !== 'suggested')]
}

const withoutWikiMarks = (text: string) => text.replace(/!?\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g, '$1')

/** Matches a line break that ends a short, title-like line: it has no final period, and a capital letter follows. */
const breakAfterShortLine = /(?<=^.{0,58}[^.!?])\n(?=\p{Lu})/mu

/** Builds a description from the opening sentences of one of the first three paragraphs. */
function descriptionOf(blocks: readonly RootContent[]): string {
  const paragraphs = blocks.slice(0, 20).filter(({ type }) => type === 'paragraph')
  const leads = paragraphs
    .slice(0, 3)
    .map((block) => leadingSentences(withoutWikiMarks(textOf(block)).split(breakAfterShortLine, 1)[0] ?? ''))
    .filter((lead) => lead && !/https?:/.test(lead))
  return leads.find((lead) => lead.length >= 30) ?? leads[0] ?? ''
}

/** The text of the first paragraph or list with at least 30 characters, or else of the first one of any length. */
function openingTextOf(blocks: readonly RootContent[]): string {
  const prose = blocks.slice(0, 20).filter(({ type }) => type === 'paragraph' || type === 'list')
  const plain = prose.map((block) => withoutWikiMarks(textOf(block)).replace(/https?:\S+/g, ''))
  return plain.find((text) => text.length >= 30) ?? plain[0] ?? ''
}

/** A title from the file's name. For a meaningless name such as 004_d1cb694f, it uses the first words of the text. */
function titleOfFile(file: string, lead: string): string {
  const own = /^(?:index|readme)$/i.test(baseNameOf(file)) ? (file.split('/').at(-2) ?? '') : baseNameOf(file)
  const words = own.replace(findDate(own)?.text ?? '', '').replace(/(?<![a-z])(?=[a-f]*\d)[a-f\d]{12,}/i, '')
  const name = trimSeparators(words.includes(' ') ? words : words.replace(/[-_]+/g, ' '))
  const start = (lead.split(/ \p{Pd} |[.:\n]/u)[0] ?? '').replace(/\s+/g, ' ').trim()
  const short = start.length <= 80 ? start : `${truncateText(start, 79).replace(/\s\S*$/, '')}…`
  const title = /\p{L}/u.test(name) ? name : short
  return title.replace(/^\p{Ll}/u, (letter) => letter.toUpperCase()) || baseNameOf(file)
}

function dayOfPage({ data, reading }: Document): string | undefined {
  const { text, line = null } =
    popFrontMatterField(data, 'date', 'pubdate', 'publishdate', 'published_at', 'created') ?? {}
  const inPath = findDateInPath(reading.file)
  const written = text ? findLabeledDate(text) : inPath
  if (text && !written) reading.warn(line, t('We can’t read the date “{text}”. Write it as 2024-03-02.', { text }))
  return (written && resolveDate(written, line, reading, inPath)) ?? undefined
}

function tagsIn(data: FrontMatter, inVault: boolean): string[] {
  const tags = popFrontMatterField(data, 'tags', 'tag', 'keywords')?.values ?? []
  const categories = popFrontMatterField(data, 'categories', 'category')?.values ?? []
  // Jekyll and Obsidian allow several tags in one value, separated by spaces.
  const split = (values: string[]) =>
    values.flatMap((value) =>
      value.split(value.includes(',') ? ',' : inVault || (data.has('layout') && values.length === 1) ? ' ' : ','),
    )
  const subjects = split(categories).filter((name) => !/^(?:articles?|posts?|blog)$/i.test(name))
  return [...split(tags), ...subjects].map((tag) => tag.trim().replace(/^#/, ''))
}

function hashtagsIn(blocks: readonly RootContent[]): string[] {
  const prose = blocks.filter(({ type }) => type !== 'code').map(textOf)
  return prose.flatMap((text) => text.match(/(?<=(?<!\S)#)[\p{N}_/-]*\p{L}[\p{L}\p{M}\p{N}_/-]*/gu) ?? [])
}

/** The questions listed below a line or heading such as "Open questions". */
function questionsIn(blocks: readonly RootContent[]): string[] {
  const questions: string[] = []
  let isOpen = false
  for (const line of blocks.flatMap((block) => textOf(block).split('\n')).map((text) => text.trim())) {
    if (!line.endsWith('?')) isOpen = line.length < 60 && /\bquestions\b/i.test(line)
    else if (isOpen && line.length <= 140)
      questions.push(line.replace(/\?{2,9}$/, '?').replace(/^\p{Ll}/u, (letter) => letter.toUpperCase()))
  }
  return questions.slice(0, 20)
}
