import { z } from 'zod'
import { type LazyText, t, tField, tLater } from '#lib/translation/t'
import { translatedZodMessageOf } from '#lib/translation/zod-messages'
import { distinctTags } from './tag-key.ts'
import { maxQueryLength, tooLongMessage } from './text-length.ts'
import { comma, hasRightToLeft, withAsciiSigns } from './unicode.ts'

// Set here, because the schemas of all forms import this module.
z.config({ customError: translatedZodMessageOf })

// The patterns below find invisible characters: all that Unicode marks as ignorable, blanks that count as letters or
// symbols, and line and paragraph separators. Some are allowed next to the script or emoji that needs them.
// Not translated: Unicode’s names.
const wordSpaceScripts = [
  ...['Thai', 'Lao', 'Khmer', 'Myanmar', 'Tibetan', 'Javanese', 'Balinese', 'Cham'],
  ...['Tai_Tham', 'Tai_Le', 'Tai_Viet', 'New_Tai_Lue'],
]
  .map((script) => `\\p{Script=${script}}`)
  .join('')
const allowedWordSpace = `(?<=[${wordSpaceScripts}])\\u200B|\\u200B(?=[${wordSpaceScripts}])`
// The emoji of a regional flag: a black flag, the region's code as tag characters (gbsct for Scotland), and an end tag.
const regionFlag = '\\u{1F3F4}[\\u{E0030}-\\u{E0039}\\u{E0061}-\\u{E007A}]{3,6}\\u{E007F}'
const mongolianSeparator = '(?<=\\p{Script=Mongolian})\\u180E'
const checkedSeparately =
  '\\u200C\\u200D\\u200E\\u200F\\u061C\\u180B-\\u180D\\u180F\\uFE00-\\uFE02\\uFE0E\\uFE0F\\u{E0100}-\\u{E01EF}'
const invisible = new RegExp(
  `(${regionFlag}|${allowedWordSpace}|${mongolianSeparator})|(?![${checkedSeparately}])\\p{Default_Ignorable_Code_Point}|[\\u2028-\\u202E\\u2800\\uFFF9-\\uFFFB\\u{1D159}]`,
  'gu',
)
const straySelector =
  /(?<!\p{Extended_Pictographic})(?!(?<=[#*0-9])\uFE0F\u20E3)[\uFE0E\uFE0F]|(?<!\p{Script=Han}|\p{Script=Myanmar})[\uFE00-\uFE02\u{E0100}-\u{E01EF}]|(?<!(?=\p{L})\p{Script=Mongolian})[\u180B-\u180D\u180F]/gu
const strayJoiner =
  /(?<!(?![\u0300-\u036F\u1AB0-\u1AFF\u1DC0-\u1DFF\u20D0-\u20FF\uFE00-\uFE02\uFE0E\uFE20-\uFE2F\u{E0100}-\u{E01EF}])\p{M}|\p{Emoji_Modifier}|[\p{Extended_Pictographic}\p{Script=Arabic}\p{Script=Devanagari}\p{Script=Bengali}\p{Script=Gurmukhi}\p{Script=Gujarati}\p{Script=Tamil}\p{Script=Telugu}\p{Script=Kannada}\p{Script=Malayalam}\p{Script=Sinhala}\p{Script=Khmer}\p{Script=Myanmar}])(?:\u200C|\u200D)/gu
const control = /\p{Cc}/u
const controlExceptWhitespace = /[^\P{Cc}\n\t]/u
const visible = /[\p{L}\p{N}\p{P}\p{S}]/u
const directionControlPair = /[\u202A\u202B\u202D\u202E\u2066-\u2068]([^\u202A-\u202E\u2066-\u2069]*)[\u202C\u2069]/gu

const has = (pattern: RegExp, text: string): boolean => text.search(pattern) >= 0

/** The text without invisible characters, except where a script or an emoji needs them. */
function withoutInvisibleCharacters(text: string): string {
  return text
    .replace(invisible, (_, kept?: string) => kept ?? '')
    .replace(straySelector, '')
    .replace(strayJoiner, '')
}

/**
 * Removes invisible characters that keyboards, word processors and address books add: soft hyphens, word joiners,
 * paired direction controls, and zero-width spaces at a word's edge. Right-to-left text keeps its direction marks,
 * which place punctuation.
 */
function withoutFormattingMarks(text: string): string {
  const plain = text
    .replace(/\u00AD|\u034F|[\u2060-\u2064]/g, '')
    .replaceAll('\u001F', '')
    .replaceAll('\u001E', '-')
    .replace(directionControlPair, '$1')
    .replace(/\u200B+/g, '\u200B')
    .replace(/(?<=\s|^)\u200B|\u200B(?=\s|$)/g, '')
  return hasRightToLeft(plain)
    ? plain.replace(/([\u200E\u200F\u061C])\1+/g, '$1')
    : plain.replace(/[\u200E\u200F\u061C]/g, '')
}

/** An error message that locates the forbidden character by the words before it and, in a longer text, by its line. */
function invalidCharacterError(what: LazyText, refused: RegExp): (issue: { input?: unknown }) => string {
  return ({ input }) => {
    const text = typeof input === 'string' ? input : ''
    const halves = /[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/
    const at = Math.max(
      0,
      Math.min(...[refused, halves].map((each) => text.search(each)).filter((found) => found >= 0)),
    )
    const before = text.slice(0, at)
    const line = before.split('\n').length
    const words = /\S[^\n]{0,29}$/.exec(before.trimEnd())?.[0].toWellFormed()
    const field = what()
    if (text.includes('\n'))
      return words
        ? t('{field} has a character that we can’t save, in line {line}, after “{words}”. Delete it and try again.', {
            field,
            line,
            words,
          })
        : t('{field} has a character that we can’t save, in line {line}, at the start. Delete it and try again.', {
            field,
            line,
          })
    return words
      ? t('{field} has a character that we can’t save, after “{words}”. Delete it and try again.', { field, words })
      : t('{field} has a character that we can’t save, at the start. Delete it and try again.', { field })
  }
}

const isStorable = (text: string, refused: RegExp): boolean => text.isWellFormed() && !has(refused, text)

export function hasVisibleText(text: string): boolean {
  return has(visible, text)
}

/** Truncates a text without splitting a surrogate pair, because PostgreSQL rejects half a pair in JSON. */
export function truncateText(text: string, max: number): string {
  return text.slice(0, max).replace(/[\uD800-\uDBFF]$/, '')
}

/** A UUID in the form that PostgreSQL returns. */
export const id = z.uuid({ error: tLater('This needs an id (a UUID).') }).toLowerCase()

/** The token of an emailed link. Only its length is checked here; `checkToken` in lib/auth/token.ts verifies it. */
export const linkToken = z.string().max(200)

/** A checkbox. Browsers send "on" if it is checked, otherwise nothing. */
export const checkbox = z.preprocess((value) => value === true || value === 'on' || value === 'true', z.boolean())

/** An optional boolean: a checkbox in a form, or a boolean in JSON. */
export const optionalBoolean = z
  .union([z.boolean(), z.stringbool()], { error: tLater('Check the box or leave it blank.') })
  .optional()

/** The whole text of a list's search field, to show it again. Invalid input counts as empty. */
export const typedSearchText = z
  .string()
  .transform((text) => text.replaceAll('\u0000', '').toWellFormed().trim())
  .catch('')

/** The part of `typedSearchText` that is searched for. `ListSearchForm` says so if the text is longer. */
export const searchText = typedSearchText.transform((text) => truncateText(text, maxQueryLength))

/** A page number from a URL, from 1; an invalid value counts as 1. */
export const pageNumber = z.coerce.number().int().min(1).max(100_000).catch(1)

/** The schema of the revision number that an edit is based on, within the range of a PostgreSQL integer. */
export const revisionNumber = z.coerce
  .number({ error: tLater('The revision is missing.') })
  .int()
  .min(0)
  .max(2_147_483_647)

/** The schema of a non-empty, one-line title or name. Rejects invisible characters, so look-alike names are equal. */
export function label(what: LazyText, max: number): z.ZodString {
  return z
    .string({ error: () => t('{field} is missing.', { field: what() }) })
    .overwrite((text) => withoutFormattingMarks(text.replace(/[\v\f\u0085]/g, ' ')))
    .trim()
    .normalize('NFC')
    .max(max, { error: () => tooLongMessage(what(), max) })
    .refine(hasVisibleText, { error: () => t('{field} is missing.', { field: what() }) })
    .refine((text) => isStorable(text, control), { error: invalidCharacterError(what, control) })
    .refine((text) => withoutInvisibleCharacters(text) === text, {
      error: () => t('{field} has an invisible character. Type it instead of pasting it.', { field: what() }),
    })
}

/**
 * The schema of free text. It removes invisible characters, which usually come from pasting, and converts the line
 * breaks of word processors and PDFs.
 */
export function prose(what: LazyText, max: number, lines: 'one' | 'many' = 'many'): z.ZodString {
  const refused = lines === 'one' ? control : controlExceptWhitespace
  return z
    .string({ error: () => t('{field} is missing.', { field: what() }) })
    .overwrite((text) => {
      const broken = text.replace(/\r\n?/g, '\n').replace(/[\v\f\u0085\u2028\u2029]/g, lines === 'one' ? ' ' : '\n')
      return withoutInvisibleCharacters(withoutFormattingMarks(broken))
    })
    .trim()
    .normalize('NFC')
    .max(max, { error: () => tooLongMessage(what(), max) })
    .refine((text) => isStorable(text, refused), { error: invalidCharacterError(what, refused) })
}

// A domain as people type it: letters of any script, and the full stops of Chinese and Japanese keyboards.
const typedDomain = /^(?:[\p{L}\p{M}\p{N}.\u3002\uFF0E\uFF61-]|\u200C|\u200D)+$/u

/** Converts the domain to its ASCII form (punycode), which mail servers use, so that both spellings are the same address. */
function withAsciiDomain(text: string): string {
  const at = text.lastIndexOf('@') + 1
  const domain = text.slice(at)
  // biome-ignore lint/suspicious/noControlCharactersInRegex: ASCII as a whole
  if (at === 0 || /^[\x00-\x7F]*$/.test(domain) || !typedDomain.test(domain)) return text
  const url = `http://${domain}`
  return URL.canParse(url) ? text.slice(0, at) + new URL(url).hostname : text
}

// Matches an email address: a local part that browsers and RFC 5322 accept unquoted, and a domain whose top-level part
// is ASCII letters or punycode.
const mailPattern =
  /^[a-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\.[a-z0-9!#$%&'*+/=?^_`{|}~-]+)*@(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+(?:[a-z]{2,63}|xn--[a-z0-9-]{0,58}[a-z0-9])$/

/** An email address, normalized for comparing, storing and sending: trimmed, lower case, domain in ASCII. */
export const emailAddress = z
  .string({ error: tLater('The email address is missing.') })
  .overwrite((text) => withAsciiDomain(withoutInvisibleCharacters(withoutFormattingMarks(withAsciiSigns(text))).trim()))
  .toLowerCase()
  .max(254, { error: tLater('That’s too long. The limit is {max} characters.', { max: 254 }) })
  .pipe(z.email({ pattern: mailPattern, error: tLater('That doesn’t look like an email address.') }))

const longestUrl = 2000

/** The schema of an http or https URL that a user enters. */
export const webAddress = z
  .string({ error: tLater('The web address is missing.') })
  .overwrite((text) => withoutInvisibleCharacters(withoutFormattingMarks(text)))
  .trim()
  .max(longestUrl, { error: tLater('That’s too long. The limit is {max} characters.', { max: longestUrl }) })
  .refine((text) => /^https?:\/\/\S+$/i.test(text) && URL.canParse(text), {
    error: tLater('Start with https:// or http://.'),
  })
  .refine((text) => isStorable(text, control), { error: invalidCharacterError(tField('The web address'), control) })
  // Lowercases the scheme, because phone keyboards write "Https://".
  .overwrite((text) => text.replace(/^https?:/i, (scheme) => scheme.toLowerCase()))

/** The schema of any text that PostgreSQL can store. It changes nothing, so it suits saved data, as in an export. */
export function storableText(max: number): z.ZodString {
  return z
    .string()
    .max(max)
    .refine((text) => text.isWellFormed() && !text.includes('\0'), {
      error: tLater('It has a character that we can’t save.'),
    })
}

/** The schema of a URL that was saved before, as in an export. Unlike `webAddress`, it changes nothing. */
export const storableUrl = storableText(longestUrl).regex(/^https?:\/\/\S+$/i, {
  error: tLater('It must start with https:// or http://.'),
})

export const tagLimits = { count: 10, length: 40 }

/** Tags separated by commas. The limits apply to those that `withoutRepeats` leaves. */
const commaSeparatedTags = (withoutRepeats: (tags: string[]) => string[]) =>
  prose(tField('The tags'), tagLimits.count * (tagLimits.length + ', '.length), 'one')
    .transform((text) => text.split(comma).map((tag) => tag.trim()))
    .transform((tags) => withoutRepeats(tags.filter(hasVisibleText)))
    .refine((tags) => tags.length <= tagLimits.count, {
      error: tLater('You can add up to {max} tags.', { max: tagLimits.count }),
    })
    .refine((tags) => tags.every((tag) => [...tag].length <= tagLimits.length), {
      error: tLater('A tag can have up to {max} characters.', { max: tagLimits.length }),
    })

/** The tags of a resource or a library page. */
export const tagList = commaSeparatedTags(distinctTags)

/** The tags of a person, which the database compares as they are written. */
export const personTagList = commaSeparatedTags((tags) => [...new Set(tags)])

const isBlank = (value: unknown): boolean => typeof value === 'string' && value.trim() === ''

/** Treats an empty form field as missing. Where a missing field keeps a saved value, use `clearable` instead. */
export function optional<T extends z.ZodType>(schema: T): z.ZodPreprocess<z.ZodOptional<T>> {
  return z.preprocess((value) => (isBlank(value) ? undefined : value), schema.optional())
}

export type Clearable<T extends z.ZodType> = z.ZodPreprocess<z.ZodOptional<z.ZodNullable<T>>>

/** Treats an empty field as null, so that an edit can tell a field that was emptied from one that was left out. */
export function clearable<T extends z.ZodType>(schema: T): Clearable<T> {
  return z.preprocess((value) => (isBlank(value) ? null : value), schema.nullish())
}
