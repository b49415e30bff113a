import { unescape as decode } from 'node:querystring'
import { picturePlaceholder } from '#lib/import/markdown/to-site-markdown'
import { escapeMarkdown } from '#lib/markdown/escape'
import { markdownKindOfSiteText } from '#lib/site/view'
import { truncateText } from '#lib/text'
import { t } from '#lib/translation/t'
import type { Item } from './planned-item-types.ts'
import type { ReportText } from './view.ts'

/** The total characters of full texts that one report may hold. After that, texts are cut to `excerptLength`. */
const maxCharacters = 2_000_000
const excerptLength = 600

/** Returns a function that lists an item's texts for the preview. All its calls share one report's character budget. */
export function createPreviewTextLister(): (item: Item) => ReportText[] {
  let left = maxCharacters
  return (item) =>
    labeledTextsOfItem(item).flatMap(([label, written, kind = 'text']) => {
      if (!written) return []
      const markdown = written.replace(
        picturePlaceholder,
        (_, _alt, path: string) => `*${t('Picture')}: ${escapeMarkdown(decode(path))}*`,
      )
      left -= markdown.length
      return left >= 0 || markdown.length <= excerptLength
        ? { label, markdown, kind }
        : {
            label: t('{label} (the beginning)', { label }),
            markdown: `${truncateText(markdown, excerptLength)}…`,
            kind,
          }
    })
}

const asLines = (lines: readonly (string | undefined)[]) =>
  lines.flatMap((line) => (line ? line.split('\n').map(escapeMarkdown) : [])).join('\n')
const asLinks = (links: readonly { label: string; url: string | null }[]) =>
  asLines(links.map(({ label, url }) => (url && url !== label ? `${label}: ${url}` : label)))

function labeledTextsOfItem(item: Item): [label: string, markdown: string | undefined, kind?: ReportText['kind']][] {
  switch (item.kind) {
    case 'text': {
      const { field, text } = item
      const isSetting = field === 'name' || field === 'frequency' || field === 'topics'
      return [isSetting ? [t('Text'), asLines([text])] : [t('Text'), text, markdownKindOfSiteText(field)]]
    }
    case 'event':
    case 'series':
      return [
        [t('Description'), item.summary],
        [t('Links'), item.kind === 'event' ? asLinks(item.links) : ''],
        [t('Notes'), item.kind === 'event' ? item.notes : ''],
        [t('Only for guests'), asLines([item.joinUrl, item.joinDetails])],
      ]
    case 'entry':
      return [
        [t('Description'), asLines([item.description])],
        [t('Text'), item.markdown, 'article'],
        [t('Questions'), asLines(item.ideas)],
        [t('Sources'), asLinks(item.sources)],
      ]
    case 'resource':
      return [[t('Description'), asLines([item.description])]]
    case 'tag':
      return [[t('Definition'), asLines([item.definition])]]
    case 'topic':
      return [[t('Details'), item.details]]
  }
}
