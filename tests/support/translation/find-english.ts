import { Parser } from 'htmlparser2'
import { languages } from '#lib/language'

const products = [
  'Quorum',
  'Lean Coffee',
  'Google',
  'Outlook',
  'Microsoft',
  'Apple',
  'Yahoo',
  'Zoom',
  'Jitsi',
  'Meetup',
  'Luma',
  'Eventbrite',
  'GitHub',
  'Slack',
  'Discord',
  'LinkedIn',
  'WhatsApp',
  'Mastodon',
  'Bluesky',
  'OpenStreetMap',
  'Markdown',
  'PostgreSQL',
  'Chrome',
  'Linux',
  'Windows',
]
const codes = [
  'UTC',
  'GMT',
  'PT',
  'CET',
  'CEST',
  'CSV',
  'JSON',
  'RSS',
  'API',
  'SMTP',
  'PNG',
  'JPEG',
  'WebP',
  'KB',
  'MB',
  'GB',
]
/** The people of the practice board and of examples. */
const people = 'Ada Ben Chidi Dora Emre Fatima Goran Hanna Iris Jun Kofi Lena Ana'.split(' ')
// Node lists Kolkata by its former name.
const zones = [...Intl.supportedValuesOf('timeZone'), 'Asia/Kolkata'].flatMap((zone) => {
  const spaced = zone.replaceAll('_', ' ')
  return [zone, spaced, spaced.replace(/.*\//, '')]
})
const names = [...products, ...codes, ...people, ...zones, ...Object.values(languages).map(({ name }) => name)]
  .toSorted((a, b) => b.length - a.length)
  .map((name) => name.replace(/[()+]/g, '\\$&'))

/** What is the same in every language. */
const neverTranslated = [
  // The code to embed the site, and a search filter.
  /^<iframe .*|\bbefore:(?=\d)/g,
  /(?:https?|webcal):\/\/\S*/g,
  /[\w.+-]+(?:@| \(at\) )[\w.-]+/g,
  // Hosts and files, then paths.
  /(?:[\w/-]*(?:\.[a-z][a-z\d-]+)+|127\.0\.0\.1)(?::\d+)?(?:\/\S*)?/g,
  /(?<![\p{L}\d])\/[\w/%#?=-]+/gu,
  // Ids, colors and variables.
  /\b[\da-f]{8}(?:-[\da-f]{4,12})*\b|#[\da-f]{6}\b|\b[A-Z]+(?:_[A-Z]+)+\b/g,
  new RegExp(`\\b(?:${names.join('|')})(?!\\w)`, 'g'),
]

/** The words of a text that have only ASCII letters, apart from addresses, codes and names. The test language has none. */
export function englishWordsIn(text: string): string[] {
  const rest = neverTranslated.reduce((left, pattern) => left.replace(pattern, ' '), text)
  return (rest.match(/[\p{L}\p{M}]+/gu) ?? []).filter((word) => /^[a-z]+$/i.test(word))
}

const textAttributes = ['aria-label', 'aria-description', 'aria-valuetext', 'title', 'alt', 'placeholder', 'label']
const codeTags = ['script', 'style', 'code', 'kbd']

/** All texts of a page, also its title, its labels, and what is folded or hidden. Not code, or parts marked as English. */
export function textsOfHtml(html: string): string[] {
  const texts: string[] = []
  const skipped: boolean[] = []
  let current = ''
  const endText = () => {
    if (!skipped.includes(true)) texts.push(current)
    current = ''
  }
  new Parser({
    onopentag(tag, attributes) {
      if (tag !== 'wbr') endText()
      if (!skipped.includes(true)) texts.push(...textAttributes.flatMap((name) => attributes[name] ?? []))
      skipped.push(codeTags.includes(tag) || (tag !== 'html' && attributes.lang === 'en'))
    },
    ontext(text) {
      current += text
    },
    onclosetag(tag) {
      if (tag !== 'wbr') endText()
      skipped.pop()
    },
  }).end(html)
  return texts.filter((text) => text.trim())
}

/** Collects problems, each once, with the first place where it was seen. */
export class Findings {
  readonly #places = new Map<string, string>()

  add(place: string, problems: string[]): void {
    for (const problem of problems) if (!this.#places.has(problem)) this.#places.set(problem, place)
  }

  /** `joinCodes` are those of the site's boards, which may be shown in groups of letters. */
  addEnglish(place: string, texts: string[], joinCodes: string[] = []): void {
    const shownCodes = new RegExp(joinCodes.map((code) => [...code].join('[\\s-]?')).join('|'), 'gi')
    for (const text of texts) {
      const words = englishWordsIn(text.replace(shownCodes, ''))
      if (words.length > 0) this.add(place, [`“${words.slice(0, 12).join(' ')}” in “${text.trim().slice(0, 60)}”`])
    }
  }

  list(): string[] {
    return [...this.#places].map(([problem, place]) => `${place}: ${problem}`)
  }
}
