// Parses settings files in systemd's EnvironmentFile= format (systemd.exec). Unlike in a shell, `$` is plain text.
import { closestMatch } from './nearest.mjs'

/** @typedef {{ line: number, name: string, value: string, commented: boolean }} Assignment */
/** @typedef {Assignment | { line: number, name: string, value: null }} Entry */

/** Matches whitespace, including the byte order mark. */
const space = /\s/
const newline = /[\n\r]/

/**
 * Parses the text of an environment file. Values may be quoted and span several lines. A backslash escapes the next
 * character, but inside double quotes it escapes only `"`, `\`, `` ` `` and `$`. Lines that begin with # or ; or have
 * no = are ignored. If a name is repeated, its last value wins.
 * @type {(text: string) => Record<string, string>}
 */
export function readEnvironmentText(text) {
  const assignments = parseEnvFileLines(text).filter((entry) => entry.value !== null)
  return Object.fromEntries(
    assignments.filter(({ name }) => /^[A-Za-z_]\w*$/.test(name)).map(({ name, value }) => [name, value]),
  )
}

/**
 * Decodes a file as UTF-8, or as UTF-16 if it starts with a UTF-16 byte order mark, as files from PowerShell and
 * Notepad may.
 * @type {(bytes: Buffer) => string}
 */
export function decodeFile(bytes) {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8'
  return new TextDecoder(encoding).decode(bytes)
}

/**
 * Returns warnings about lines that are probably mistakes. They never quote a value, which may be a secret.
 * @type {(text: string, settings: readonly string[]) => string[]}
 */
export function envFileWarningsOf(text, settings) {
  return parseEnvFileLines(text).flatMap((entry) => {
    const warning =
      settings.includes(entry.name) && entry.value !== null
        ? warningAboutValue(entry)
        : warningAboutName(entry, settings)
    return warning ? [`line ${entry.line}: ${warning}`] : []
  })
}

/**
 * The warning for a value that is followed by a comment.
 * @type {(name: string) => string}
 */
export function trailingCommentWarning(name) {
  return `the # and the text after it are part of ${name}, as in systemd. Put comments on their own lines.`
}

/** @type {(entry: Assignment) => string | null} */
function warningAboutValue({ name, value, commented }) {
  if (newline.test(value)) return `${name} continues on the next line. Is a closing quote missing?`
  if (commented) return trailingCommentWarning(name)
  if (/^[“”„‘’`]/.test(value)) return `the quotes are part of ${name}. Use straight quotes (") or none.`
  if (value.includes('\uFFFD')) return `${name} has a character that cannot be read. Save the file as UTF-8.`
  return null
}

/**
 * Warns about a name that looks like one of our settings but is ignored. Other programs' variables get no warning.
 * @type {(entry: Entry, settings: readonly string[]) => string | null}
 */
function warningAboutName({ name, value }, settings) {
  const words = name.toUpperCase().split(/\W+/)
  const meant = words.find((word) => settings.includes(word))
  if (meant && words[0] === 'EXPORT') return `${meant} is ignored, as in systemd. Remove "export".`
  if (meant) return `${meant} is ignored. Write it as ${meant}=value.`
  // Short names get no "Did you mean", because unrelated short names look alike, such as HOME and HOST.
  const near = value !== null && /^[\w-]{6,40}$/.test(name) && closestMatch(name.toUpperCase(), settings)
  return near ? `there is no setting ${name}. Did you mean ${near}?` : null
}

/**
 * Every line that is not blank or a comment, with its number. `value` is null if it has no `=`.
 * @type {(text: string) => Entry[]}
 */
function parseEnvFileLines(text) {
  const entries = []
  let at = 0
  let line = 1
  /** @type {(stop: RegExp) => void} */
  const skipTo = (stop) => {
    while (at < text.length && !stop.test(text.charAt(at))) at += 1
  }
  while (at < text.length) {
    const start = at
    if (space.test(text.charAt(at))) skipTo(/\S/)
    else if (text[at] === '#' || text[at] === ';') skipTo(newline)
    else {
      skipTo(/[=\n\r]/)
      const name = text.slice(start, at).trimEnd()
      const { end, ...read } = text[at] === '=' ? readValue(text, at + 1) : { value: null, end: at }
      entries.push({ line, name, ...read })
      at = end
    }
    line += text.slice(start, at).match(/\r\n?|\n/g)?.length ?? 0
  }
  return entries
}

/**
 * Parses a value from after its `=` to the end of the line. A quote opens a quoted string only at the start of the
 * value or after another quoted string. Anywhere else it is plain text.
 * @type {(characters: string, from: number) => { value: string, commented: boolean, end: number }}
 */
function readValue(characters, from) {
  let value = ''
  // The length of the value without trailing spaces, which are dropped unless quoted or escaped.
  let trimmedLength = 0
  let plain = false
  let commented = false
  let at = from
  for (; at < characters.length; at += 1) {
    const character = characters.charAt(at)
    if (newline.test(character)) break
    if (!plain && (character === "'" || character === '"')) {
      const quoted = parseQuotedValue(characters, at + 1, character)
      value += quoted.text
      trimmedLength = value.length
      at = quoted.end
    } else if (character === '\\') {
      at += 1
      plain = true
      if (at < characters.length && characters[at] !== '\n') value += characters[at]
      trimmedLength = value.length
    } else if (plain || !space.test(character)) {
      if (character === '#' && (space.test(characters.charAt(at - 1)) || (!plain && at > from))) commented = true
      plain = true
      value += character
      if (!space.test(character)) trimmedLength = value.length
    }
  }
  return { value: value.slice(0, trimmedLength), commented, end: at }
}

/** @type {(characters: string, from: number, quote: string) => { text: string, end: number }} */
function parseQuotedValue(characters, from, quote) {
  let text = ''
  let at = from
  for (; at < characters.length && characters[at] !== quote; at += 1) {
    if (quote === '"' && characters[at] === '\\' && at + 1 < characters.length) {
      at += 1
      if (characters[at] === '\n') continue
      text += /["\\`$]/.test(characters.charAt(at)) ? characters[at] : `\\${characters[at]}`
    } else text += characters[at]
  }
  return { text, end: at }
}
