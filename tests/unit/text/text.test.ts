import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { notesBody } from '#domains/notes/schema'
import { returnPath, signInCodeBody } from '#domains/people/person/schema'
import { reportAnswer } from '#domains/people/schema-conduct-reports'
import { siteSettings } from '#domains/site/schema'
import { parse } from '#lib/http/handler/parse-with-schema'
import { emailAddress, label, optional, prose, revisionNumber, webAddress } from '#lib/text/schemas'

const name = label(() => 'Your name', 60)
const text = prose(() => 'The text', 20_000)
const line = prose(() => 'The line', 200, 'one')
const accepts = (schema: { safeParse(value: unknown): { success: boolean } }, value: unknown) =>
  schema.safeParse(value).success

const zeroWidth = '\u200b'
const override = '\u202e'

describe('a label', () => {
  it.each([
    ['Ana', 'Ana'],
    ['  Søren Lindqvist ', 'Søren Lindqvist'],
    ['高橋 美咲', '高橋 美咲'],
    ['e\u0301', 'é'],
    ['👩‍💻', '👩‍💻'],
    ['❤️ 👩🏽‍🚀 🏳️‍🌈 1️⃣', '❤️ 👩🏽‍🚀 🏳️‍🌈 1️⃣'],
    ['می\u200cخواهم', 'می\u200cخواهم'],
    ['क्\u200dष', 'क्\u200dष'],
    ['ශ්\u200dරී', 'ශ්\u200dරී'],
    ['葛\u{e0100}城', '葛\u{e0100}城'],
    ['ᠠ\u180b', 'ᠠ\u180b'],
    ['<script>', '<script>'],
    ['O\'Neil "Q" \\', 'O\'Neil "Q" \\'],
    ['x'.repeat(60), 'x'.repeat(60)],
  ])('accepts %j', (typed, kept) => expect(name.parse(typed)).toBe(kept))

  it.each([
    ['nothing', ''],
    ['blanks', ' \t '],
    ['NUL', 'a\u0000b'],
    ['a line break', 'a\nb'],
    ['half of a surrogate pair', 'a\ud800b'],
    ['the other half', '\udc00'],
    ['a bidi override', `a${override}b`],
    ['a bidi isolate', 'a\u2066b'],
    ['a zero-width space', `a${zeroWidth}b`],
    ['only what cannot be seen', `${zeroWidth}\u2060`],
    ['a blank letter', '\u3164'],
    ['a stray joiner', 'ad\u200dmin'],
    ['a joiner after an accent', 'n\u0303\u0302\u200da'],
    ['a variation selector after a letter', 'a\ufe0f'],
    ['a text selector after a digit', '1\ufe0e'],
    ['a variation selector after another', '❤\ufe0f\ufe0f'],
    ['a first selector after a letter', 'a\ufe00'],
    ['a selector of ideographs after a letter', 'x\u{e0100}'],
    ['a second selector of an ideograph', '葛\u{e0100}\u{e0101}'],
    ['a Mongolian selector after a letter', 'a\u180b'],
    ['a sign of musical layout', '\u{1d173}x'],
    ['a null notehead', 'x\u{1d159}'],
    ['a sign of shorthand layout', 'x\u{1bca0}'],
    ['an invisible Khmer vowel', 'ក\u17b4'],
    ['a line separator', 'a\u2028b'],
    ['a tag', 'a\u{e0041}'],
    ['61 characters', 'x'.repeat(61)],
    ['10,000 characters', 'x'.repeat(10_000)],
    ['a number', 7],
    ['a list', ['Ana']],
    ['null', null],
  ])('refuses %s', (_what, typed) => expect(accepts(name, typed)).toBe(false))

  it.each([
    ['the flag of Scotland', 'Hiring in \u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}', null],
    ['the flag of Wales', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0077}\u{E006C}\u{E0073}\u{E007F} rugby', null],
    ['Khmer word spaces', 'ការ\u200Bសរសេរ\u200Bកូដ', null],
    ['a Thai word space before Latin', 'ทดสอบ\u200BAPI', null],
    ['a Mongolian vowel separator', 'ᠠ\u180eᠡ', null],
    ['a right-to-left mark in Hebrew', 'בדיקות (QA)\u200F ועוד', null],
    ['a left-to-right mark in English', '\u200EShip it', 'Ship it'],
    ['soft hyphens', 'Daten\u00ADbank\u00ADmigration', 'Datenbankmigration'],
    ['a phone number from an address book', '\u202D+1 555 0100\u202C', '+1 555 0100'],
    ['a byte order mark', '\uFEFFAna', 'Ana'],
    ['a word joiner', 'A\u2060/\u2060B', 'A/B'],
    ['a trailing word space', 'Ana \u200B', 'Ana'],
    ['a soft line break of a word processor', 'Clocks\vand order', 'Clocks and order'],
    ['a non-breaking hyphen of a word processor', 'read\u001Emostly', 'read-mostly'],
  ])('keeps or cleans %s', (_what, typed, kept) => {
    expect(name.parse(typed)).toBe(kept ?? typed)
    expect(line.parse(typed)).toBe(kept ?? typed)
    expect(text.parse(typed.replace('\v', ' '))).toBe(kept ?? typed)
  })

  it.each([
    ['letters in tags without a flag', 'a\u{E0067}\u{E0062}\u{E007F}'],
    ['a flag without an end', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0073}'],
    ['a whole sentence in tags', `\u{1F3F4}${'\u{E0061}'.repeat(20)}\u{E007F}`],
  ])('refuses %s', (_what, typed) => expect(accepts(name, typed)).toBe(false))

  it('has its own message for each field', () => {
    expect(parse(signInCodeBody, { request: 'x', code: '12' })).toMatchObject({
      ok: false,
      failure: {
        kind: 'invalid',
        fields: { request: [expect.stringContaining('UUID')], code: ['The code has 6 digits.'] },
      },
    })
  })
})

describe('longer text', () => {
  it('drops invisible characters and keeps lines', () => {
    expect(text.parse(`a${zeroWidth}b\r\nc${override}d\re\tf`)).toBe('ab\ncd\ne\tf')
    expect(text.parse('')).toBe('')
    expect(text.parse('x\u{e0100}y\ufe0f\u{1d173} ❤️ 葛\u{e0100}')).toBe('xy ❤️ 葛\u{e0100}')
  })

  it.each([
    ['NUL', 'a\u0000b'],
    ['an escape', 'a\u001bb'],
    ['half of a pair', 'a\ud800'],
    ['20,001 characters', 'x'.repeat(20_001)],
  ])('refuses %s', (_what, typed) => expect(accepts(text, typed)).toBe(false))

  it.each(['\v', '\f', '\u0085', '\u2028', '\u2029'])('turns the pasted line break %j into an ordinary one', (sign) =>
    expect(text.parse(`one${sign}two`)).toBe('one\ntwo'),
  )

  it('reports the position of a forbidden character', () => {
    const messageOf = (typed: string) => text.safeParse(typed).error?.issues[0]?.message
    expect(messageOf('One line\nand an \u001b escape')).toBe(
      'The text has a character that we can’t save, in line 2, after “and an”. Delete it and try again.',
    )
    expect(messageOf('\u0000')).toContain('at the start')
    expect(messageOf('half \ud83d of a pair')).toContain('after “half”')
  })

  it('refuses a second line in a one-line field', () => {
    expect(accepts(line, 'one')).toBe(true)
    expect(accepts(line, 'one\ntwo')).toBe(false)
  })

  it.each(['\u200d', zeroWidth, 'a\u200d', '\u0301', 'e\u0301\u200d', '\ufe0f', '1\ufe0f', '葛\u{e0100}'])(
    'is validated in linear time: %j',
    (sign) => {
      // The same amount of text for both lengths, so that both are as likely to be interrupted.
      const once = (length: number) => {
        const times = 20_000 / length
        const began = performance.now()
        for (let time = 0; time < times; time++) text.safeParse(sign.repeat(length / sign.length))
        return (performance.now() - began) / times
      }
      // The fastest of several alternating runs, so that other load on the machine affects both lengths equally.
      const quickest = [Infinity, Infinity]
      for (let turn = 0; turn < 7; turn++)
        for (const [at, length] of [2_000, 20_000].entries())
          quickest[at] = Math.min(quickest[at] ?? Infinity, once(length))
      // With quadratic time, ten times the length would take a hundred times as long.
      expect((quickest[1] ?? 0) / (quickest[0] ?? 1)).toBeLessThan(50)
    },
  )

  it('accepts only what PostgreSQL can store', async () => {
    // Not fc.string(), which first lists all characters of Unicode.
    const code = fc.oneof(fc.constantFrom(0, 0xd800, 0xdfff), fc.integer({ min: 0, max: 0x10ffff }))
    const typedText = fc.array(code).map((codes) => String.fromCodePoint(...codes))
    await fc.assert(
      fc.property(typedText, (typed) => {
        for (const schema of [text, name, line]) {
          const kept = schema.safeParse(typed)
          if (kept.success) expect(kept.data.isWellFormed() && !kept.data.includes('\u0000')).toBe(true)
        }
      }),
    )
  })
})

it.each([
  [' Ana@Example.ORG ', 'ana@example.org'],
  ['a+b@example.org', 'a+b@example.org'],
  ['research&development@example.org', 'research&development@example.org'],
  ["o'neil/team=x~y@example.org", "o'neil/team=x~y@example.org"],
  ['anna@bücher.example', 'anna@xn--bcher-kva.example'],
  ['Anna@xn--bcher-kva.Example', 'anna@xn--bcher-kva.example'],
  ['anna@BU\u0308CHER.example', 'anna@xn--bcher-kva.example'],
  ['anna@пример.испытание', 'anna@xn--e1afmkfd.xn--80akhbyknj4f'],
  ['anna@例え。テスト', 'anna@xn--r8jz45g.xn--zckzah'],
  ['\u202Aanna@example.org\u202C\u200B', 'anna@example.org'],
  ['anna..b@example.org', null],
  ['.anna@example.org', null],
  ['anna@example.123', null],
  ['anna@-example.org', null],
  ['anna@bücher', null],
  ['anna@b/ü.example', null],
  ['ana@example', null],
  ['ana', null],
  ['a\u0000@example.org', null],
  ['a@example.org, b@example.org', null],
  ['a@example.org\r\nBcc: b@example.org', null],
  ['"a b"@example.org', null],
  ['<a@example.org>', null],
  [`${'a'.repeat(250)}@example.org`, null],
])('reads the email address %j as %j', (typed, kept) => {
  const read = emailAddress.safeParse(typed)
  expect(read.success ? read.data : null).toBe(kept)
})

it.each([
  ['https://example.org/a?b#c', true],
  ['HTTP://example.org', true],
  ['javascript:alert(1)', false],
  ['data:text/html,x', false],
  ['//example.org', false],
  ['https://', false],
  ['https://example.org/a b', false],
  [`https://example.org/${'a'.repeat(2000)}`, false],
])('tells whether %j is a web address: %s', (typed, fine) => {
  expect(accepts(webAddress, typed)).toBe(fine)
})

it.each([
  ['/events', '/events'],
  ['/events/a?b=c#d', '/events/a?b=c#d'],
  ['', undefined],
  ['//evil.example', undefined],
  ['/\\evil.example', undefined],
  ['/a\\b', undefined],
  ['https://evil.example', undefined],
  ['javascript:alert(1)', undefined],
  ['/\tevil', undefined],
  ['/a\r\nSet-Cookie: x=y', undefined],
  ['/a\u0000b', undefined],
  ['/☃', undefined],
  ['/a\ud800', undefined],
  [`/${'a'.repeat(1000)}`, undefined],
  [7, undefined],
])('reads the return path %j as %j', (typed, path) => expect(returnPath.parse(typed)).toBe(path))

it('treats an empty field as missing', () => {
  const field = optional(label(() => 'The topic', 140))
  expect(field.parse(' ')).toBeUndefined()
  expect(field.parse(undefined)).toBeUndefined()
  expect(field.parse('Leases')).toBe('Leases')
})

it.each([
  ['notes', notesBody.shape.revision],
  ['a report', reportAnswer.shape.revision],
  ['the settings', siteSettings.shape.revision],
  ['an event or an entry', revisionNumber],
])('refuses a revision of %s beyond the range of the database', (_what, revision) => {
  expect(revision.parse('2147483647')).toBe(2_147_483_647)
  for (const typed of ['2147483648', '9007199254740991', '1e300', '-1', '1.5', 'x', undefined])
    expect(accepts(revision, typed)).toBe(false)
})
