import writeExcelFile from 'write-excel-file/node'

// Excel files are offered besides CSV, because Excel splits CSV rows at the system's list separator, a semicolon in
// many countries, and turns names like "March 5" into dates. A workbook opens the same everywhere.

/** Removes what XML forbids, and escapes text such as `_x000D_`, which Excel would read as a character code. */
function escapeCellText(text: string): string {
  const valid = text.replace(/[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '')
  // write-excel-file looks texts up in a plain object, where it finds "constructor" and the like.
  if (valid in {}) return `_x00${valid.charCodeAt(0).toString(16).toUpperCase()}_${valid.slice(1)}`

  return valid.replace(/_(?=x[0-9A-Fa-f]{4}_)/g, '_x005F_')
}

function toExcelCell(value: unknown) {
  if (typeof value === 'number') return { type: Number, value }
  const text = value === null || value === undefined ? '' : String(value)
  return text === '' ? null : { type: String, value: escapeCellText(text) }
}

/** A workbook for Excel with one sheet. Text stays text, also if it looks like a formula. */
export function toExcel(
  rows: readonly Record<string, unknown>[],
  columns: readonly string[],
  sheet: string,
): Promise<Buffer> {
  const lines = [columns.map(toExcelCell), ...rows.map((row) => columns.map((column) => toExcelCell(row[column])))]
  return writeExcelFile(lines, { sheet, columns: columns.map(() => ({ width: 24 })) }).toBuffer()
}
