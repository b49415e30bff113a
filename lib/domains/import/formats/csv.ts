import { Readable } from 'node:stream'
import { setImmediate as pause } from 'node:timers/promises'
import { CsvError, parse } from 'csv-parse'
import { tableLimits } from '#domains/import/files/memory-limits'
import { isOneAddress } from '#domains/import/rules-addresses'
import {
  maxBy,
  maxColumns,
  maxRowsRead,
  type Row,
  rowOf,
  tooManyRowsError,
  unreadableFileError,
} from '#domains/import/rules-table-rows'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

const chunkSize = 64 * 1024

/**
 * Parses CSV that is delimited by commas, semicolons, tabs or pipes. To detect the delimiter, `isKey` recognizes a cell
 * that each row should have, by default an email address.
 */
export async function readCsv(text: string, isKey = isOneAddress): Promise<Result<Row[]>> {
  const delimiter = delimiterOf(text.slice(0, chunkSize), isKey)
  const rows: Row[] = []
  let lastLine = 0
  let cellCount = 0
  const { maxCells, maxCsvRowMegabytes } = tableLimits()
  const isWithinLimits = () => rows.length <= maxRowsRead && cellCount <= maxCells
  const parser = parse({
    delimiter,
    record_delimiter: '\n',
    ltrim: delimiter !== '\t',
    relax_quotes: true,
    relax_column_count: true,
    skip_empty_lines: true,
    max_record_size: maxCsvRowMegabytes * 1_000_000,
    // That size doesn't count empty cells. So all that follows the last allowed column stays one cell.
    ignore_last_delimiters: maxColumns + 1,
    on_record: (cells: string[], { lines }) => {
      lastLine = lines
      if (!/[^\s",;|]/.test(cells[maxColumns] ?? '')) cells.splice(maxColumns)
      const row = rowOf(lines + 1 - cells.join('').split('\n').length, cells)
      if (row) rows.push(row)
      cellCount += row?.cells.length ?? 0
      return null
    },
  })
  // Parse in chunks, so that the server can answer other requests in between.
  async function* chunks(bytes: Buffer) {
    for (let at = 0; at < bytes.length && isWithinLimits(); at += chunkSize)
      yield await pause(bytes.subarray(at, at + chunkSize))
  }
  try {
    await Readable.from(chunks(Buffer.from(text)))
      .pipe(parser)
      .toArray()
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const isTooLong = error.code === 'CSV_MAX_RECORD_SIZE'
    if (isWithinLimits()) return isTooLong ? tooLongLine(lastLine + 1, maxCsvRowMegabytes) : unclosedQuote(lastLine + 1)
  }
  if (rows.length > maxRowsRead) return tooManyRowsError()
  if (cellCount > maxCells)
    return tooManyRowsError(
      t('This table has more than {most, number} cells. Delete the columns you don’t need.', { most: maxCells }),
    )
  const broken = rows.find((row) => hasMergedRows(row, delimiter))
  return broken ? unclosedQuote(broken.line) : ok(rows)
}

const tooLongLine = (line: number, megabytes: number) =>
  unreadableFileError(
    t('Line {line} is over {megabytes} MB, or has a quotation mark that is never closed.', { line, megabytes }),
  )

const unclosedQuote = (line: number) =>
  unreadableFileError(t('A quotation mark in line {line} is never closed. Delete it and try again.', { line }))

/** Detects the delimiter: the one that yields the most cells that pass `isKey`, or else the most frequent one. */
function delimiterOf(sample: string, isKey: (cell: string) => boolean): string {
  const lines = sample.replaceAll('"', '').split('\n')
  const score = (delimiter: string) => {
    const cells = lines.flatMap((line) => line.split(delimiter))
    return cells.filter((cell) => isKey(cell.trim())).length + cells.length / chunkSize
  }
  return maxBy([',', ';', '\t', '|'], score) ?? ','
}

/** Whether a stray quotation mark has merged several rows into one cell, up to the next quotation mark. */
function hasMergedRows({ cells, width }: Row, delimiter: string): boolean {
  const lines = cells.filter((cell) => cell.includes('\n')).flatMap((cell) => cell.split('\n'))
  return lines.map((line) => line.split(delimiter)).some((parts) => parts.length >= width && parts.some(isOneAddress))
}
