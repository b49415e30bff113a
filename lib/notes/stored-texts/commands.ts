import { isDeepStrictEqual } from 'node:util'
import { type Tx, transaction } from '../../db/client.ts'
import { renderArticle } from '../../markdown/article.ts'
import { withoutHiddenComments } from '../../markdown/comments.ts'
import { renderMarkdown } from '../../markdown/render.ts'
import { siteTextKind } from '../../site/view.ts'
import { keepTopics } from '../topics/store.ts'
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
  if (of.table === 'Notes') await keepTopics(tx, key, { tree })
}
