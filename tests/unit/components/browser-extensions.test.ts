import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

/** Ad blockers' lists hide thousands of classes and ids with these words on every site, and add more all the time. */
const blockedWord =
  /(?:^|[-_])(?:ads?|advert\w*|banner|cookies?|follow|gdpr|newsletter|promo|share|sharing|social|sponsor\w*|subscribe)(?:$|[-_])/i

const sourcesOf = (pattern: string) => globSync(pattern).map((file) => readFileSync(file, 'utf8'))
const capturesOf = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found)

it('has no class or id that ad blockers are likely to hide', () => {
  const inStyles = sourcesOf('{app,components}/**/*.css').flatMap((css) => capturesOf(css, /[.#]([a-z][\w-]*)/gi))
  const inMarkup = sourcesOf('{app,components}/**/*.tsx')
    .flatMap((source) => capturesOf(source, /\b(?:id|\w*[cC]lassName)=("[^"]*"|\{[^}]*\})/g))
    .flatMap((value) => capturesOf(value, /["'`]([^"'`]*)["'`]/g))
    .flatMap((names) => names.split(' '))

  expect(inStyles).toContain('board-bar')
  expect(inMarkup).toContain('board-bar')
  expect([...inStyles, ...inMarkup].filter((name) => blockedWord.test(name))).toEqual([])
})
