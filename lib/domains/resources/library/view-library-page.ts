import type { Element, Root } from 'hast'
import { perLanguage } from '#lib/language'
import { textOf } from '#lib/markdown/excerpt'
import { t } from '#lib/translation/t'

/** The kinds of library pages (entries). The community writes these itself, while resources were made elsewhere. */
export const entryKinds = perLanguage(
  () =>
    ({
      article: t('Article'),
      topic: t('Topic page'),
      'study-notes': t('Study notes'),
    }) as const,
)

export const entryKindOrder = ['article', 'topic', 'study-notes'] as const
export type EntryKind = (typeof entryKindOrder)[number]
export type EntryStatus = 'draft' | 'published'
export type EntrySource = { label: string; url: string | null }

/** A library page without its text. `day` is its date (YYYY-MM-DD). */
export type EntryItem = {
  id: string
  slug: string
  kind: EntryKind
  title: string
  description: string
  author: string | null
  day: string
  words: number
  status: EntryStatus
  /** The page's earlier titles, oldest first. A `[[former title]]` link still points to this page. */
  formerTitles: string[]
}

type Neighbour = Pick<EntryItem, 'slug' | 'title'>

/** A library page as readers see it, with its `[[links]]` resolved. */
export type EntryView = EntryItem & {
  tree: Root
  sources: EntrySource[]
  ideas: string[]
  tags: string[]
  newer: Neighbour | null
  older: Neighbour | null
  mayEdit: boolean
  updatedAt: string
}

export type EntryForEditor = EntryItem & {
  markdown: string
  tree: Root
  sources: EntrySource[]
  ideas: string[]
  tags: string[]
  startHere: boolean
  revision: number
}

export function isEntryKind(text: string): text is EntryKind {
  return Object.hasOwn(entryKinds(), text)
}

/** The number of words in a text. In scripts without spaces, a character counts as half a word. */
export function countWords(tree: Root): number {
  const text = tree.children.map(textOf).join(' ')
  const dense = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]/gu
  return (text.match(dense)?.length ?? 0) / 2 + (text.replace(dense, ' ').match(/\S+/g)?.length ?? 0)
}

export function minutesToRead(words: number): number {
  return Math.max(1, Math.round(words / 220))
}

/** Headings for the table of contents. `parts` are the third-level headings below a second-level one. */
export type TableOfContentsItems = { id: string; text: string; parts: { id: string; text: string }[] }[]

export function tableOfContentsOf(tree: Root): TableOfContentsItems {
  const contents: TableOfContentsItems = []
  for (const node of tree.children) {
    if (node.type !== 'element' || !/^h[23]$/.test(node.tagName)) continue
    const id = idOf(node)
    if (id === null) continue
    const heading = { id, text: textOf(node).replace(/\s+/g, ' ').trim() }
    const above = contents.at(-1)
    if (node.tagName === 'h3' && above) above.parts.push(heading)
    else contents.push({ ...heading, parts: [] })
  }
  return contents
}

const idOf = ({ properties }: Element): string | null => (typeof properties.id === 'string' ? properties.id : null)
