import { batchesOf } from '#domains/import/store'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { markdownKindOfSiteText, type SiteTextKey } from '#domains/site/view'
import { renderArticle } from '#lib/markdown/article'
import { renderOrPreformat } from '#lib/markdown/preformatted'
import { type Rendered, renderMarkdown } from '#lib/markdown/render'

export function renderExportedText(markdown: string, kind: SiteTextKey | 'page' | 'event'): Rendered {
  if (kind === 'page') return renderOrPreformat(markdown, renderArticle)
  return renderOrPreformat(markdown, (text) => renderMarkdown(text, markdownKindOfSiteText(kind)))
}

/** Converts records to rows in batches. Rendering is slow, so it yields to other requests after each record. */
export async function* toRowBatches<From, To>(
  records: readonly From[],
  rowOf: (record: From) => To,
  advance: (count: number) => void,
): AsyncGenerator<To[]> {
  for (const batch of batchesOf(records, 50)) {
    const rows: To[] = []
    for (const record of batch) {
      rows.push(rowOf(record))
      await yieldIfBusy()
    }
    yield rows
    advance(rows.length)
  }
}
