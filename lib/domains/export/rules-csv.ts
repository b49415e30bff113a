import { stringify } from 'csv-stringify/sync'

/** An instant in a format that every spreadsheet recognizes: "2026-12-10 18:00:00". */
export const spreadsheetTime = (at: Date): string => at.toISOString().slice(0, 19).replace('T', ' ')

/**
 * A CSV file for spreadsheets: with a byte order mark, so that Excel reads it as UTF-8, and with an apostrophe before text
 * that would be a formula. Cells with a semicolon or tab are quoted too, since spreadsheets in many countries split there.
 */
export function toSpreadsheetSafeCsv(rows: readonly Record<string, unknown>[], columns: readonly string[]): string {
  // Pass rows as arrays, because csv-stringify reads dots and brackets in a column's name as a path.
  const lines = [[...columns], ...rows.map((row) => columns.map((column) => row[column]))]
  return stringify(lines, { bom: true, escape_formulas: true, record_delimiter: 'windows', quoted_match: /[\r\n;\t]/ })
}
