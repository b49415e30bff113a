import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { toSpreadsheetSafeCsv } from '#domains/export/rules-csv'

const cell = fc.oneof(
  fc.string({ unit: fc.constantFrom(...',;"\'\r\n\t =+-@.[]\\a0é☕') }),
  fc.string({ unit: 'grapheme' }),
)
const tables = fc
  .uniqueArray(cell, { minLength: 2, maxLength: 5 })
  .chain((columns) => fc.tuple(fc.constant(columns), fc.array(fc.tuple(...columns.map(() => cell)))))

it('keeps any cells and headers in their place, and lets none start a formula', async () => {
  await fc.assert(
    fc.property(tables, ([columns, lines]) => {
      const rows = lines.map((line) => Object.fromEntries(columns.map((column, at) => [column, line[at]])))
      // As a spreadsheet that accepts every usual separator.
      const separators = { delimiter: [',', ';', '\t'], record_delimiter: ['\r\n', '\n', '\r'] }
      expect(parse(toSpreadsheetSafeCsv(rows, columns), { bom: true, ...separators })).toEqual(
        [columns, ...lines].map((line) => line.map((text) => text.replace(/^[=+\-@\t\r＝＋－＠]/, "'$&"))),
      )
    }),
    { numRuns: 500 },
  )
})
