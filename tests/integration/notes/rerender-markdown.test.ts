import { expect, it } from 'vitest'
import { rerenderAllStoredMarkdown, textTables } from '#domains/notes/rerender-markdown'
import { db } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { newId } from '#lib/ids'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent } from '#tests/support/community/factories'

const treeOf = (markdown: string) => asPrismaJson(renderMarkdownOrThrow(markdown).tree)

it('renders all stored texts again, with the search index and the topics of notes', async () => {
  const markdown = '## List<String>\n\nDoors\nPizza'
  const old = { markdown, tree: treeOf('## List\n\nDoors Pizza') }
  const event = await anEvent({ summary: markdown, summaryTree: old.tree })
  await db().notes.create({ data: { eventId: event.id, ...old } })
  await db().guestMessage.create({ data: { id: newId(), eventId: event.id, subject: 'Hi', ...old } })
  await db().siteText.createMany({ data: ['about', 'conduct'].map((key) => ({ key, ...old })) })
  const page = { slug: 'a', kind: 'article', title: 'A', description: 'A', day: '2026-01-01', words: 3 }
  await db().entry.create({ data: { id: newId(), ...page, sources: [], ideas: [], ...old } })

  await rerenderAllStoredMarkdown()
  const text = renderMarkdownOrThrow(markdown)
  expect(await db().event.findMany()).toEqual([{ ...event, summaryTree: text.tree }])
  expect(await db().notes.findMany()).toMatchObject([{ ...text, revision: 0 }])
  expect(await db().guestMessage.findMany()).toMatchObject([text])
  expect(await db().siteText.findMany({ orderBy: { key: 'asc' } })).toMatchObject([
    text,
    renderMarkdownOrThrow(markdown, 'article'),
  ])
  expect(await db().entry.findMany()).toMatchObject([renderArticleOrThrow(markdown)])
  expect(await db().notesTopic.findMany()).toMatchObject([{ title: 'List<String>' }])
  expect(await db().searchItem.count({ where: { body: { contains: 'String' } } })).toBe(2)
  // The headings of notes are among their names, not in their text for excerpts.
  expect(await db().searchItem.count({ where: { kind: 'notes', names: { contains: 'string' } } })).toBe(1)
})

it.each([
  ['has hidden comments', 'Write `<!-- this -->`\n\n<!-- Ask\nBo -->\n\n[//]: # (Ask Cy)'],
  ['is over the limits', '['.repeat(2_000)],
])('shows no more of a text that %s', async (_what, summary) => {
  const event = await anEvent({ summary, summaryTree: treeOf('Write `<!-- this -->`') })
  await rerenderAllStoredMarkdown()
  expect(await db().event.findMany()).toEqual([event])
})

it('knows every table with a tree', async () => {
  const tables = await db().$queryRaw<{ table: string }[]>`
    SELECT table_name::text AS "table" FROM information_schema.columns WHERE table_schema = 'public' AND column_name ILIKE '%tree'`
  expect(new Set(textTables.map(({ table }) => ({ table })))).toEqual(new Set(tables))
})

it('runs after a backup of an earlier release is restored', async () => {
  await switchDatabase(await aRestoredBackup('0.1.0'))
  await db().notes.updateMany({ data: { markdown: 'List<String>' } })
  await runDueJobs()
  expect(await db().notes.findMany()).toMatchObject([renderMarkdownOrThrow('List<String>')])
})

it('finds the topics below “What we discussed” in the notes of 0.7.0', async () => {
  await switchDatabase(await aRestoredBackup('0.7.0'))
  const { eventId } = await db().notes.findFirstOrThrow({ where: { status: 'published' } })
  const markdown = '## Welcome\n\n## What we discussed\n\n### Kettles'
  await db().notes.update({ where: { eventId }, data: { markdown, tree: treeOf(markdown) } })

  await runDueJobs()
  expect(await db().notesTopic.findMany({ where: { eventId } })).toMatchObject([{ title: 'Kettles' }])
})
