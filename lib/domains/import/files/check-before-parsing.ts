import { limits } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { tooManyError } from './check-item-count.ts'
import { jsonLimits } from './memory-limits.ts'

// A parsed line or value takes many times its bytes, so a file's size doesn't say whether it fits in memory.

/** Throws if a file has too many lines, whichever way they end. */
export function checkLineCount(bytes: Buffer, file: string): void {
  const most = limits.lines
  for (const end of Buffer.from('\r\n')) {
    let count = 0
    for (let at = bytes.indexOf(end); at >= 0; at = bytes.indexOf(end, at + 1))
      if (++count > most) throw tooManyError(t('{most, number} lines', { most }), file)
  }
}

/** Throws if JSON has too many values or objects. */
export function checkJsonSize(text: string, file: string): void {
  let values = 0
  let objects = 0
  let isInString = false
  for (let at = 0; at < text.length; at++) {
    const character = text[at]
    if (character === '\\') at++
    if (character === '"') isInString = !isInString
    if (isInString) continue

    if (character === ',' || character === '[') values++
    if (character === '{') objects++
  }

  const { maxValues, maxObjects } = jsonLimits()
  checkValueCount(values, maxValues, file)
  if (objects > maxObjects) throw tooManyError(t('{most, number} objects', { most: maxObjects }), file)
}

export function checkValueCount(count: number, most: number, file: string): void {
  if (count > most) throw tooManyError(t('{most, number} values', { most }), file)
}
