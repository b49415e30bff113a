import { Readable } from 'node:stream'
import { setImmediate as pause } from 'node:timers/promises'
import { CsvError, parse } from 'csv-parse'
import {
  looksLikeEmail,
  maxBy,
  maxRowsRead,
  type Row,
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
export async function readCsv(text: string, isKey = looksLikeEmail): Promise<Result<Row[]>> {
  const delimiter = delimiterOf(text.slice(0, chunkSize), isKey)
  const rows: Row[] = []
  let lastLine = 0
  const parser = parse({
    delimiter,
    record_delimiter: '\n',
    ltrim: delimiter !== '\t',
    relax_quotes: true,
    relax_column_count: true,
    skip_empty_lines: true,
    on_record: (cells: string[], { lines }) => {
      lastLine = lines
      const content = cells.join('')
      if (content.trim())
        rows.push({ line: lines + 1 - content.split('\n').length, cells: cells.map((cell) => cell.trim()) })
      return null
    },
  })
  // Parse in chunks, so that the server can answer other requests in between.
  async function* chunks(bytes: Buffer) {
    for (let at = 0; at < bytes.length && rows.length <= maxRowsRead; at += chunkSize)
      yield await pause(bytes.subarray(at, at + chunkSize))
  }
  try {
    await Readable.from(chunks(Buffer.from(text)))
      .pipe(parser)
      .toArray()
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    if (rows.length <= maxRowsRead) return unclosedQuote(lastLine + 1)
  }
  if (rows.length > maxRowsRead) return tooManyRowsError()
  const broken = rows.find((row) => hasMergedRows(row, delimiter))
  return broken ? unclosedQuote(broken.line) : ok(rows)
}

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
function hasMergedRows({ cells }: Row, delimiter: string): boolean {
  const lines = cells.filter((cell) => cell.includes('\n')).flatMap((cell) => cell.split('\n'))
  return lines
    .map((line) => line.split(delimiter))
    .some((parts) => parts.length >= cells.length && parts.some(looksLikeEmail))
}
