import { readFileSync } from 'node:fs'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { ImportSummary } from '#components/import/import-summary.tsx'
import { SkippedItemsAndWarnings } from '#components/import/new-and-skipped-item-lists.tsx'
import { importFile } from '#domains/import/run/commands'
import { formatImportReport } from '#lib/cli/import-report'
import { db } from '#lib/db/client'
import { valued } from '#tests/support/community/factories'

it.each([
  ['export.zip', readFileSync('tests/fixtures/releases/0.12.0.export.zip'), true],
  ['2024-03-02.md', Buffer.from('# Coffee\n\nWe met.'), false],
])('names the corrected calendar invites only after an export: %s', async (name, bytes, isNamed) => {
  const report = valued(await importFile(null, { name, bytes }, { dryRun: true }))

  const onPage = renderToStaticMarkup(createElement(ImportSummary, { report, options: {} }))
  const inTerminal = formatImportReport(report, {}, true)

  expect(onPage).toContain('We didn’t send any email.')
  expect(inTerminal).toContain('No email was sent.')
  expect([onPage, inTerminal].map((text) => text.includes('corrected calendar invites'))).toEqual([isNamed, isNamed])
})

it('doesn’t claim that an entry is here when it was deleted since its import', async () => {
  const file = { name: 'links.json', bytes: Buffer.from('[{"title":"Kettles","url":"https://example.org/kettles"}]') }
  valued(await importFile(null, file, { publicLinks: true }))
  expect(await db().resource.deleteMany()).toEqual({ count: 1 })

  const report = valued(await importFile(null, file, { publicLinks: true, dryRun: true }))

  const onPage = renderToStaticMarkup(createElement(SkippedItemsAndWarnings, { report }))
  expect(onPage).toContain('Already here, or imported before: 1')
  expect(formatImportReport(report, {}, true)).toContain('Already here, or imported before: 1')
})
