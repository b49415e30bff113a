import { h } from 'hastscript'
import { yieldIfBusy } from '#lib/import/yield-to-event-loop'
import { renderArticle } from '#lib/markdown/article'
import { type Rendered, renderMarkdown } from '#lib/markdown/render'
import { markdownKindOfSiteText, type SiteTextKey } from '#lib/site/view'

/** Renders an exported text. A text over the current limits is shown as preformatted plain text. */
export function renderExportedText(markdown: string, kind: SiteTextKey | 'page' | 'event'): Rendered {
  const rendered = kind === 'page' ? renderArticle(markdown) : renderMarkdown(markdown, markdownKindOfSiteText(kind))
  return { markdown, tree: rendered.ok ? rendered.value.tree : h(null, h('pre', markdown)) }
}

const batchSize = 50

/** Converts records to rows in batches. Rendering is slow, so it yields to other requests after each record. */
export async function* toRowBatches<From, To>(
  records: readonly From[],
  rowOf: (record: From) => To,
  advance: (count: number) => void,
): AsyncGenerator<To[]> {
  for (let at = 0; at < records.length; at += batchSize) {
    const rows: To[] = []
    for (const record of records.slice(at, at + batchSize)) {
      rows.push(rowOf(record))
      await yieldIfBusy()
    }
    yield rows
    advance(rows.length)
  }
}
