import { afterEach, expect, it } from 'vitest'
import { parseSearchQuery, resolveTimeExpressions } from '#domains/search/rules-query'
import { defaultLanguage, setSiteLanguage } from '#lib/language'

afterEach(() => setSiteLanguage(defaultLanguage))

const calendar = { today: '2026-11-21', timeZone: 'UTC', firstEvent: null, lastEvent: null }

function parse(text: string) {
  const query = parseSearchQuery(text)
  if (!query.ok) throw new Error(query.failure.message)
  return query.value
}

it.each([
  ['de-DE', 'jemand hat im März 2024 etwas über Raft erwähnt'],
  ['es-ES', 'alguien mencionó algo sobre Raft en marzo de 2024'],
  ['fr-FR', 'quelqu’un a parlé de Raft en mars 2024'],
  ['pt-BR', 'alguém falou sobre Raft em março de 2024'],
] as const)('a site in %s drops its filler words and knows its months', (language, text) => {
  setSiteLanguage(language)
  const [time, ...terms] = resolveTimeExpressions(parse(text), calendar).terms
  expect(terms.map(({ typed }) => typed)).toEqual(['Raft'])
  expect(time?.hints[0]?.marks).toEqual(['when:2024-03'])
})

it('an English site searches for those words', () => {
  expect(parse('MIT Mars hat').terms.map(({ typed }) => typed)).toEqual(['MIT', 'Mars', 'hat'])
})
