import { passcodeWord } from '#lib/import/calls/remove-call-details-from-text'

const passwordField = new RegExp(`^(?!pin$)(?:(?:login|encrypted)[_ ]?)?${passcodeWord}$|^card_?number$`, 'iu')
const visitField = /^(?:time_usec|navigatedtourl|titleurl|(?:last[_ ]?)?visit(?:ed)?[_ ]?(?:count|time|date|on)\w*)$/i

/** Why a file with saved passwords or a browsing history is refused; null for others. Browsers translate file names. */
export function passwordsOrHistoryRefusalOf(text: string): string | null {
  const start = text.slice(0, 200_000).trimStart()
  const firstUrl = start.search(/https?:/i)
  if (firstUrl < 0) return null
  const linesAboveUrls = start.slice(0, firstUrl).split('\n', 20).slice(0, -1)
  const fields = /^(?:\[\s*)?\{\s*"/.test(start)
    ? (start.match(/(?<=")[\w ]{3,30}(?="\s*:)/g) ?? [])
    : linesAboveUrls
        .map((line) => line.split(/[,;\t]|\b\|\b/))
        .filter(isHeader)
        .flat()
  const has = (field: RegExp) => fields.some((name) => field.test(name.replaceAll('"', '').trim()))
  if (has(passwordField)) return 'This file has saved passwords, so we read nothing of it.'
  // The class marks an entry in Google Takeout's "My Activity".
  const isHistory = has(visitField) || start.includes('class="outer-cell mdl-cell')
  return isHistory ? 'This file is a browsing history, so we read nothing of it.' : null
}

/** Tells a table's header from a sentence with commas: one of its cells names the column of URLs. */
const isHeader = (cells: string[]) =>
  cells.length > 1 && cells.some((cell) => /^\S{0,20}(?:ur[li]|web ?site|link)"?$/i.test(cell.trim()))
