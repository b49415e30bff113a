import { expect, it } from 'vitest'
import { findNameRanges, namesIn } from '#domains/notes/text/rules-find-person-names'

it.each([
  ['Ben’s point, and Okafor agreed', ['Ben Okafor'], ['Ben', 'Okafor']],
  ['The benchmark will bend', ['Ben', 'Will'], []],
  ['Priya said so, (PRIYA)', ['priya'], ['Priya', 'PRIYA']],
  ['Jose\u0301 asked', ['José'], ['José']],
  ['the van is 2 doors down, A to Z', ['Anna van Dijk 2', 'A'], []],
  ['田中さんによると', ['田中 太郎'], ['田中']],
  [
    'zebulon’s idea, Penafiel, @bartholomew_2',
    ['Zebulon', 'Ana Peñafiel', 'Bartholomew'],
    ['zebulon', 'Penafiel', 'bartholomew'],
  ],
  ['Zoë, lukasz, SOREN and Strauss', ['Zoe', 'Łukasz', 'Søren Strauß'], ['Zoë', 'lukasz', 'SOREN', 'Strauss']],
  ['obrien and @samokafor', ['Pat O’Brien', 'Sam Okafor'], ['obrien', 'samokafor']],
  ['Will this scale?\n- Mark the date. It may rain', ['Will', 'Mark', 'may'], []],
  [
    'Will agreed. We told Mark the news, ask @may, grace said no',
    ['Will', 'Mark', 'May', 'Grace'],
    ['Will', 'Mark', 'may', 'grace'],
  ],
  ['Benさんによると', ['Ben'], ['Ben']],
  ['Anything', ['', '.*'], []],
])('finds the names in %j', (text, names, found) => {
  expect(namesIn(text, names)).toEqual(found)
})

it('finds each place, also after a letter with a combining accent', () => {
  const text = 'Jose\u0301 and 田中, then jose'
  const places = findNameRanges(text, ['José', '田中'])
  expect(places.map(({ from, to }) => text.slice(from, to))).toEqual(['Jose\u0301', '田中', 'jose'])
})
