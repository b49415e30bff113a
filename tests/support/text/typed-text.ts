import * as fc from 'fast-check'

// Titles, names and places as people write them. None has `[[name]]`, which notes show as a link.

const oneOf = (...texts: string[]) => fc.constantFrom(...texts)

const subject = oneOf('Node.js', 'Dr. Lee', 'snake_case', 'CI/CD', 'C#', 'C++', '.NET', '~/notes', 'Q&A', 'C:\\temp')
const version = oneOf('Deno 2.0', 'v1.2.3-rc.1', 'HTTP/3', '99.9%', '100%25', '$5 + tax')

/** Repeats a text up to the limit, without cutting a character in two. */
const filled = (text: string, max: number) =>
  text
    .repeat(max)
    .slice(0, max)
    .replace(/[\uD800-\uDBFF ]$/, '!')

const kinds = {
  punctuation: () =>
    fc
      .tuple(subject, oneOf(' vs. ', '; ', ' — ', ': '), version, oneOf('…', '...', '?!', '.'))
      .map((all) => all.join('')),
  'quotes and brackets': () =>
    oneOf(
      '“Done” isn’t "done"',
      "O'Neil (she/her)",
      '[Draft] <b>a</b> &amp; {b}',
      '*Stars* and `ticks`',
      '[a](b) «thé»',
    ),
  'emoji alone': () => oneOf('🎉', '☕️', '👩🏽‍💻', '🇧🇷🎈'),
  'punctuation alone': () => oneOf('?!', '…', '---', '#', '/', '%', '_', '\\'),
  'a period': () => oneOf('.'),
  'two periods': () => oneOf('..'),
  'a file name': () => oneOf('picture.png', 'calendar.ics', 'feed.json', 'index.html', 'page.rsc'),
  'a word of our routes': () => oneOf('New', 'item', 'feed', 'board', 'index', 'api', 'constructor', 'CON'),
  'another script': () =>
    oneOf('分散システム入門。', 'Встреча № 5', 'Größe & Çay', 'नमस्ते दुनिया', 'ΟΔΟΣ İzmir', 'สวัสดีครับ'),
  'right to left': () => oneOf('קפה עם ד״ר לוי', 'لقاء Node.js ٢٫٠؟', 'می‌خواهم قهوه'),
  'marks and joined words': () =>
    oneOf('Docker في الإنتاج مُحَمَّد', 'שֶׁהַמַּעֲרֶכֶת', 'Обʼєктне сховище Ґанни', 'प्रिया शर्मा', 'Datenbankmigration'),
  'signs of other keyboards': () =>
    oneOf('第１２回「東京」＠渋谷', 'Agile ≠ Scrum → ₹1', '„Folien“ »hier«', '和食｜洋食（注意）'),
  // Each of these grows in a slug, a URL or a header.
  'the longest allowed': (max: number) => oneOf('Щ', '東京 ', 'a🎉', 'W').map((text) => filled(text, max)),
}

export type TextKind = keyof typeof kinds
export const textKinds = Object.keys(kinds) as TextKind[]

/** One line of up to `max` characters, which is at least 40: of this kind, or of any. It has no commas, so it can be a tag. */
export function typedText(max: number, kind?: TextKind): fc.Arbitrary<string> {
  return kind ? kinds[kind](max) : fc.oneof(...textKinds.map((each) => kinds[each](max)))
}
