import { wikiLink } from '#domains/import/markdown/to-site-markdown'
import { mapOutsideCode } from '#domains/import/markdown/to-standard-markdown'
import type { Item, PlannedEntry } from '#domains/import/planned-item-types'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { truncateText } from '#lib/text/schemas'
import { tIn } from '#lib/translation/t'

/** Gives each page a key and a unique title, since `[[links]]` refer to pages by title. */
export function assignUniqueTitles(pages: readonly PlannedEntry[]): void {
  const suffixChoices = [
    // Ways to make a title's suffix, tried in order. The first adds one only to study notes, so articles keep their title.
    (page: PlannedEntry) => (page.type === 'study-notes' ? tIn('after a title', 'study notes') : ''),
    (page: PlannedEntry) => page.file.split('/').at(-2) ?? '',
    (page: PlannedEntry) => page.day ?? '',
    (page: PlannedEntry) => page.file,
  ]
  for (const [name, same] of Map.groupBy(pages, ({ title, keyTitle = title }) => keyTitle.toLowerCase())) {
    const copies = Map.groupBy(same, ({ markdown }) => markdown)
    const different = [...copies.values()].flatMap(([first]) => first ?? [])
    const suffixOf =
      copies.size > 1 ? suffixChoices.find((one) => new Set(different.map(one)).size === copies.size) : null
    for (const page of same) {
      const suffix = suffixOf?.(copies.get(page.markdown)?.[0] ?? page) ?? ''
      page.key = ['entry', page.type, name, page.day ?? '', suffixOf === suffixChoices[0] ? '' : suffix].join(':')
      if (suffix) page.title = `${truncateText(page.title, 80)} (${suffix.slice(-35)})`
    }
  }
}

/**
 * Rewrites links between files as `[[links]]` to the imported titles. A link to any other file becomes plain text.
 * @param isHidden - whether an item is hidden from visitors. A link from a public item to a hidden one becomes plain
 * text, since the hidden item's title is private too.
 */
export async function resolveFileLinks(items: readonly Item[], isHidden: (item: Item) => boolean): Promise<void> {
  const targets = items.filter((item) => item.kind === 'entry' || item.kind === 'event')
  const byTitle = Map.groupBy(targets, ({ title }) => title.toLowerCase())
  const byName = new Map<string, Item>()
  for (const [file, [item, ...others]] of Map.groupBy(targets, (one) => one.file)) {
    const isClear = item?.kind === 'entry' || byTitle.get(item?.title.toLowerCase() ?? '')?.length === 1
    if (!item || !isClear || others.length > 0 || /[[\]|]/.test(item.title)) continue
    for (const name of [`/${file}`, ...(item.kind === 'entry' ? item.aliases : [])])
      byName.set(name.toLowerCase(), item)
  }
  const linked = (markdown: string, from: Item) =>
    !markdown.includes('[[')
      ? markdown
      : mapOutsideCode(markdown, (text) =>
          text.replace(wikiLink, (all, _embeds, name: string, bar = '|', words: string = name) => {
            const target = byName.get(name.toLowerCase())
            const isSecret = target && target.title !== words && isHidden(target) && !isHidden(from)
            if (!target || isSecret) return name.startsWith('/') ? words : all
            const { title } = target
            return title === words ? `[[${title}]]` : `[[${title}${bar}${words}]]`
          }),
        )
  for (const item of items) {
    await yieldIfBusy()
    updateMarkdownFields(item, (markdown) => linked(markdown, item))
  }
}

/** Applies `change` to each of an item's Markdown fields that can link to files or pictures. */
export function updateMarkdownFields(item: Item, change: (markdown: string) => string): void {
  if (item.kind === 'entry') item.markdown = change(item.markdown)
  if (item.kind === 'text') item.text = change(item.text)
  if (item.kind !== 'event') return
  item.summary = change(item.summary)
  item.notes &&= change(item.notes)
}
