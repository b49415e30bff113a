import { passcodeWord } from '#domains/import/calls/remove-call-details-from-text'
import { isOneAddress } from '#domains/import/rules-addresses'
import { t } from '#lib/translation/t'

const passwordField = new RegExp(
  `^(?!pin$|meeting|conference|webinar)(?:(?:login|encrypted)[_ ]?)?${passcodeWord}$|^card_?number$`,
  'iu',
)
const visitField = /^(?:time_usec|navigatedtourl|titleurl|(?:last[_ ]?)?visit(?:ed)?[_ ]?(?:count|time|date|on)\w*)$/i

/** Why a file with saved passwords or a browsing history is refused; null for others. File names vary by language. */
export function passwordsOrHistoryRefusalOf(text: string): string | null {
  const start = text.slice(0, 200_000).trimStart()
  const fields = fieldNamesOf(start).map((name) => name.replaceAll('"', '').trim())
  const has = (field: RegExp) => fields.some((name) => field.test(name))
  if (isHeaderlessLoginTable(start))
    return t('This file seems to have saved passwords, so we import nothing of it. If it has none, add a header row.')
  if (has(passwordField) && /https?:|www\./i.test(start))
    return t('This file has saved passwords, so we import nothing of it.')
  // The class marks an entry in Google Takeout's "My Activity".
  const isHistory = (has(visitField) && !has(/^e-?mail/i)) || start.includes('class="outer-cell mdl-cell')
  return isHistory ? t('This file is a browsing history, so we import nothing of it.') : null
}

/** Whether at least half the first rows are name, URL, user and password. A row needs two signs of a login, as links can have one. */
function isHeaderlessLoginTable(text: string): boolean {
  const lines = text.replaceAll('"', '').split('\n', 20).filter(Boolean)
  const logins = lines.filter((line) => {
    const [name, url = '', user = '', password = ''] = line.split(/[,;\t]/, 4)
    const host = URL.parse(url)?.hostname
    if (!host || !/\p{L}/u.test(user) || !/^(?!https?:|\d{4}-)\S{6,128}$/.test(password)) return false
    const isMixed = /\p{L}/u.test(password) && /\d/.test(password)
    return [name === host, isOneAddress(user), isMixed, /[!$%^&*?]/.test(password)].filter(Boolean).length >= 2
  })
  return Boolean(lines[0]?.includes('://')) && logins.length >= lines.length / 2
}

/** The keys of JSON, the labels of a text that is only logins, or the cells of what may be a table's header. */
function fieldNamesOf(text: string): string[] {
  if (/^(?:\[\s*)?\{\s*"/.test(text)) return text.match(/(?<=")[\w ]{3,30}(?="\s*:)/g) ?? []
  const lines = text.split('\n', 20).filter((line) => /\p{L}/u.test(line))
  const labels = lines.flatMap((line) => /^[\p{L} ]{3,30}(?=:(?: |$))/u.exec(line) ?? [])
  if (labels.length >= 0.7 * lines.length && labels.some((label) => /^(?:login|user)/i.test(label))) return labels
  const rows = lines.map((line) => line.split(/[,;\t]|\b\|\b/))
  return rows
    .filter(
      (cells, at) =>
        cells.length > 1 &&
        (rows[at + 1]?.length ?? 0) > 1 &&
        cells.every((cell) => /^[\p{L}\w "()]{0,30}$/u.test(cell)),
    )
    .flat()
}
