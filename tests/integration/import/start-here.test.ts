import { expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { listStartHere } from '#domains/resources/library/start-here'
import { db } from '#lib/db/client'
import { valued } from '#tests/support/community/factories'
import { type Files, uploadOf } from '#tests/support/text/imports'

const linksTo = (titles: string[]) => titles.map((title) => `- [${title}](https://example.org/${title})`).join('\n')
const readmeWith = (...books: string[]) => ({
  'README.md': `# Tea\n\n## About\n\nHot.\n\n## Books\n\n${linksTo(books)}`,
})
const run = async (files: Files, options: ImportOptions = {}) =>
  valued(await importFile(null, uploadOf(files), options))
const shown = async () => (await listStartHere(db())).map(({ title }) => title)

it('gets a README’s first three books, as the preview says, even if another file repeats some', async () => {
  const files = {
    'A.md': `# Books\n\n${linksTo(['Urns', 'Pots', 'Cups'])}`,
    ...readmeWith('Cups', 'Kettles', 'Leaves', 'Pots'),
  }

  const { items } = await run(files, { dryRun: true })
  expect(items.filter(({ note }) => note.includes('Start here')).map(({ title }) => title)).toEqual([
    'Cups',
    'Kettles',
    'Leaves',
  ])
  expect(await shown()).toEqual([])

  await run(files)
  expect(await shown()).toEqual(['Cups', 'Kettles', 'Leaves'])
})

it('stays as it is if it has an entry', async () => {
  await run(readmeWith('Cups'))
  await run(readmeWith('Pots'))
  expect(await shown()).toEqual(['Cups'])
})

it('isn’t filled again by the same file', async () => {
  await run(readmeWith('Cups'))
  await db().resource.updateMany({ data: { startHere: false } })

  await run(readmeWith('Cups'))
  expect(await shown()).toEqual([])
})

it('gets nothing from an import as drafts', async () => {
  await run(readmeWith('Cups'), { draft: true })
  expect(await shown()).toEqual([])
})
