import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { AuditTable } from '#components/organize/audit-table.tsx'

const shown = (of: 'mail' | null) =>
  renderToStaticMarkup(createElement(AuditTable, { rows: [], of, zone: 'Etc/UTC', caption: '0 entries' }))

it('says that there are no entries, and mentions the kind if it is filtered', () => {
  expect(shown(null)).toContain('No entries in the past year.')
  expect(shown('mail')).toContain('No entries like this in the past year.')
})
