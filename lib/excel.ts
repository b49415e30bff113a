import writeExcelFile from 'write-excel-file/node'

// Excel files are offered besides CSV, because Excel splits CSV rows at the system's list separator, a semicolon in
// many countries, and turns names like "March 5" into dates. A workbook opens the same everywhere.

function toExcelCell(value: unknown) {
  if (typeof value === 'number') return { type: Number, value }
  const text = value === null || value === undefined ? '' : String(value)
  return text === '' ? null : { type: String, value: text }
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
