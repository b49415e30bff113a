import { isDeepStrictEqual } from 'node:util'
import { type Tx, transaction } from '#lib/db/client'
import { renderArticle } from '#lib/markdown/article'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { renderMarkdown } from '#lib/markdown/render'
import { syncNotesTopics } from '#lib/notes/topics/store'
import { siteTextKind } from '#lib/site/view'
import * as store from './store.ts'

/**
 * The job `render-texts`, which a migration enqueues when rendering changes. Renders all stored Markdown again, and
 * extracts the topics of notes. A text that exceeds the current limits keeps its old tree. Idempotent.
 */
export async function renderStoredTexts(): Promise<void> {
  for (const table of store.textTables)
    for (const key of await store.listTextKeys(table)) await transaction((tx) => renderAgain(tx, table, key))
}

async function renderAgain(tx: Tx, of: store.TextTable, key: string): Promise<void> {
  const stored = await store.lockText(tx, of, key)
  if (!stored) return
  const markdown = withoutHiddenComments(stored)
  const kind = of.table === 'SiteText' ? siteTextKind(key) : 'text'
  const text = of.table === 'Entry' ? renderArticle(markdown) : renderMarkdown(markdown, kind)
  const { tree } = text.ok ? text.value : stored
  if (!isDeepStrictEqual(tree, stored.tree)) await store.saveTree(tx, of, key, tree)
  if (of.table === 'Notes') await syncNotesTopics(tx, key, { tree })
}
