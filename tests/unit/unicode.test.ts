import { describe, expect, it } from 'vitest'
import { initialsOf } from '#components/ui/avatar.tsx'
import { mergeEditedQuestions } from '#domains/events/rules-rsvp-questions'
import { lineMarkdown } from '#domains/notes/text/rules'
import { namesIn } from '#domains/notes/text/rules-find-person-names'
import { textOf } from '#lib/markdown/excerpt'
import { toMailHtml } from '#lib/markdown/mail-html'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { findUrls } from '#lib/markdown/urls'
import { linksIn } from '#lib/markdown/wiki'
import { emailAddress, tagList } from '#lib/text/schemas'
import { slugFrom, topicSlugOf } from '#lib/text/slugs'
import { cutAtWord, directionOf, withAsciiSigns } from '#lib/text/unicode'

const treeOf = (markdown: string) => renderMarkdownOrThrow(markdown).tree
const hrefsIn = (markdown: string) =>
  linksIn(treeOf(markdown)).map(({ properties }) => decodeURI(String(properties.href)))

describe('a link', () => {
  const url = 'https://example.org/wiki/東京'
  it.each(['“see URL”.', '„URL“', '«URL.»', 'URL، شكرا', 'URL।', '資料（URL）と：URL。あとで', '‘URL’'])(
    'ends before the punctuation of %s',
    (pattern) => {
      const [text, urls] = [pattern.replaceAll('URL', url), pattern.match(/URL/g)?.map(() => url)]
      expect([
        findUrls(text).map(({ typed }) => typed),
        hrefsIn(text),
        hrefsIn(lineMarkdown({ kind: 'note', text })),
      ]).toEqual([urls, urls, urls])
      expect(treeOf(text).children.map(textOf)).toEqual([text])
    },
  )

  it('keeps all of a target in brackets, and the bold after it', () => {
    expect(hrefsIn('https://example.org/aを見て')).toEqual(['https://example.org/a'])
    expect(toMailHtml(treeOf('**www.example.org**。**example.org**’s'), url)).not.toContain('*')
    expect(hrefsIn(`[a](${url}（都）)。[${url}](${url})。`)).toEqual([`${url}（都）`, url])
    expect(toMailHtml(treeOf(`${url}。これは**「重要」**です`), url)).toContain('<strong>「重要」</strong>')
  })
})

it.each([
  [['Anna Bäcker', 'Jörg'], 'Annas Team, Jörgs Chef, Herr Baecker', ['Annas', 'Jörgs', 'Baecker']],
  [
    ['Олена', 'Андрій Мельник', 'Ірина', 'Ольга'],
    'Олену, Андрієві, Ірини, Мельника, Ользі',
    ['Олену', 'Андрієві', 'Ірини', 'Мельника', 'Ользі'],
  ],
  [['佐藤花子', '林 健', '田中　一郎', '김민수'], '佐藤さん、林さん、田中さん, 민수가', ['佐藤', '林', '田中', '민수']],
  [['محمد', 'דנה', 'إبراهيم'], 'ولمحمد מדנה ابراهيم', ['ولمحمد', 'מדנה', 'ابراهيم']],
  [['Яна', 'Федір', 'Jan', 'Theo'], 'They met Яну, Федора, Janovi', ['Яну', 'Федора', 'Janovi']],
  [['عبد الله الشريف', 'Кравець Білий'], 'عبدالله للشريف Кравця Білого', ['عبدالله', 'للشريف', 'Кравця', 'Білого']],
  [['Ana dos Santos'], 'um dos temas da análise', []],
])('finds the names %j in %s', (names, text, found) => expect(namesIn(text, names)).toEqual(found))

it.each([
  ['Isst du vegetarisch? Ja | Nein', 'Dürfen wir Fotos zeigen? Ja | Nein'],
  ['Dürfen wir Fotos zeigen? Ja | Nein', 'Dürfen wir keine Fotos zeigen? Ja | Nein'],
  ['懇親会に参加しますか？ はい | いいえ', '懇親会に参加しませんか？ はい | いいえ'],
  ['Fotos zeigen? Yes | No', 'Keine Fotos zeigen? Yes | No'],
  ['Hast du Allergien?', 'Hast du Fragen?'],
])('keeps %s apart from %s', (before, after) => {
  expect(mergeEditedQuestions(mergeEditedQuestions([], before), after)).toMatchObject([
    { formerTexts: [] },
    { withdrawn: true },
  ])
})

it('takes the signs of other keyboards for plain ones', () => {
  expect([withAsciiSigns('１２٣۴५'), emailAddress.parse('ａｎａ＠example.org'), tagList.parse('設計、運用،a')]).toEqual(
    ['12345', 'ana@example.org', ['設計', '運用', 'a']],
  )
})

it('cuts neither a character nor all that follows the only space', () => {
  expect(cutAtWord('👩🏽‍💻'.repeat(9), 10)).toBe('👩🏽‍💻…')
  expect(cutAtWord(`Redis ${'障害対応'.repeat(30)}`, 47)).toBe(`Redis ${'障害対応'.repeat(10)}…`)
  expect(['प्रिया शर्मा', '田中　一郎', '🇧🇷'].map(initialsOf)).toEqual(['प्रि', '田', '🇧🇷'])
})

it('gives each block the direction of its words', () => {
  expect(['Docker في الإنتاج', 'نستخدم Docker Compose', 'We said שלום'].map(directionOf)).toEqual(['rtl', 'rtl', 'ltr'])
  expect(toMailHtml(treeOf('- قهوة\n- Tea'), '')).toMatch(/<li dir="rtl".*<li dir="ltr"/s)
})

it('spells no language in another in a slug', () => {
  expect(topicSlugOf('東京')).not.toBe(topicSlugOf('京都'))
  expect(['第12回 東京 Rust', 'لين كوفي', 'Черги і кава'].map((title) => slugFrom(title, 50))).toEqual([
    '12-rust',
    '',
    'cherhy-i-kava',
  ])
})
