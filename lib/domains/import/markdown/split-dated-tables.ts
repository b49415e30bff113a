import { findDate } from '#domains/import/find-dates-and-times'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { maxChunkLength, type TextChunk } from './parse-into-blocks.ts'

const partLength = 4000

const isBelowHeader = (line: string) => /^[\s|:-]+$/.test(line) && line.includes('|') && line.includes('-')

/** Splits a chunk that is too long to parse before the dated rows of its tables. Each part repeats the header. */
export function splitDatedTables(chunk: TextChunk): TextChunk[] {
  const isTooLong = chunk.text.length > maxChunkLength || isTooSlowToParse(chunk.text)
  if (!isTooLong || /```|~~~/.test(chunk.text)) return [chunk]

  const lines = chunk.text.split('\n')
  const parts: TextChunk[] = []
  let part = { text: '', line: chunk.line }
  let header = ''

  for (const [at, line] of lines.entries()) {
    if (!line.includes('|')) header = ''
    if (header && part.text.length > header.length + partLength && findDate(line)) {
      parts.push(part)
      part = { text: header, line: chunk.line + at - 2 }
    }

    part.text += `${line}\n`
    if (isBelowHeader(line)) header ||= `${lines[at - 1] ?? ''}\n${line}\n`
  }
  return [...parts, part]
}
