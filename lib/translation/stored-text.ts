import { inLanguage } from './catalogs.ts'

type Sentence = (...values: string[]) => string

const placeholder = '\uFDD4'

function englishPatternOf(sentence: Sentence): RegExp {
  const english = inLanguage('en-US', () => sentence(...Array<string>(sentence.length).fill(placeholder)))
  const pattern = english.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(placeholder, '(.+?)')
  return new RegExp(`^${pattern}${english.endsWith(placeholder) ? '$' : '(?= |$)'}`, 's')
}

/**
 * Makes a function that shows a stored English text in the site's language. From the first unknown sentence on, the text
 * stays as it is. A sentence takes its values in the order of its English. The shortest match wins, then the first listed.
 */
export function storedTextTranslator(listSentences: () => Sentence[]): (stored: string) => string {
  let known: { sentence: Sentence; pattern: RegExp }[] | undefined
  return function translate(stored): string {
    known ??= listSentences().map((sentence) => ({ sentence, pattern: englishPatternOf(sentence) }))
    const matches = known.flatMap(({ sentence, pattern }) => {
      const [english, ...values] = pattern.exec(stored) ?? []
      return english ? [{ length: english.length, text: sentence(...values) }] : []
    })
    const [first] = matches.sort((a, b) => a.length - b.length)
    if (!first) return stored
    return first.length === stored.length ? first.text : `${first.text} ${translate(stored.slice(first.length + 1))}`
  }
}
