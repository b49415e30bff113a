import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { tRich } from '#components/ui/t-rich.ts'
import { siteLanguage, testLanguage } from '#lib/language'
import { emailAddress } from '#lib/text/schemas'
import { compileCatalog, inLanguage, loadCatalog } from '#lib/translation/catalogs'
import { t } from '#lib/translation/t'
import { giveTranslations } from '#tests/support/translation/give-translations'

const votes = '{count, plural, one {# vote} other {# votes}}'

it('takes plurals and numbers from the language', () => {
  giveTranslations('de-DE', { [votes]: '{count, plural, one {# Stimme} other {# Stimmen}}' })
  giveTranslations('fr-FR', { [votes]: '{count, plural, one {# vote} many {# de votes} other {# votes}}' })

  expect(inLanguage('de-DE', () => [1, 1200].map((count) => t(votes, { count })))).toEqual([
    '1 Stimme',
    '1.200 Stimmen',
  ])
  expect([inLanguage('fr-FR', () => t(votes, { count: 0 })), t(votes, { count: 0 }), siteLanguage()]).toEqual([
    '0 vote',
    '0 votes',
    'en-US',
  ])
})

it('falls back to English for a text that the catalog lacks', () => {
  expect(inLanguage('de-DE', () => t('Tea for {name}', { name: 'Ana' }))).toBe('Tea for Ana')
})

it('treats braces and tags in a value as plain text', () => {
  const name = String.raw`<b>{name}</b> # $& '{' \u0041`
  expect(t('{count, plural, other {# for {name}}}', { count: 2, name })).toBe(`2 for ${name}`)
  const sentence = tRich('<b>Tea for {name}</b>, {other}', {
    b: createElement('em'),
    name: '</b><b>x',
    other: createElement('bdi', null, 'Bo'),
  })
  expect(renderToStaticMarkup(sentence)).toBe('<em>Tea for &lt;/b&gt;&lt;b&gt;x</em>, <bdi>Bo</bdi>')
})

it.each([
  ['For {name}', 'Für {name'],
  ['For {name}', 'Für {Name}'],
  ['For {name}', "Pour l'{name} d'ici"],
  ['For {name}', 'Für {name, date}'],
  ['<link>Read</link>', '<link>Lesen'],
  ['<link>Read</link>', '</link>Lesen<link>'],
  [votes, '{count, plural, other {# Stimmen}}'],
])('leaves out the broken translation of %s as %s', (english, broken) => {
  const po = `msgid ""\nmsgstr ""\n\nmsgid "${english}"\nmsgstr "${broken}"\n\nmsgid "Tea"\nmsgstr "Tee"\n`
  expect(compileCatalog(po, 'de-DE').all).toEqual({ Tea: ['Tee'] })
})

it('translates a schema’s message when it is needed', () => {
  expect(inLanguage(testLanguage, () => emailAddress.safeParse('a').error?.issues[0]?.message)).toMatch(/^[^a-z]+$/i)
})

it('sends browsers only the texts of their area, and none in English', () => {
  const { json } = loadCatalog(testLanguage) ?? {}
  expect([json?.board.includes('"Raise hand"'), json?.guest.includes('"Raise hand"'), loadCatalog('en-GB')]).toEqual([
    true,
    false,
    null,
  ])
})
