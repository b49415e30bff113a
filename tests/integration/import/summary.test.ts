import { readFileSync } from 'node:fs'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { ImportSummary } from '#components/import/import-summary.tsx'
import { importFile } from '#domains/import/run/commands'
import { formatImportReport } from '#lib/cli/import-report'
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
