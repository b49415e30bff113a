// A site has one language. Views read it from here, so that it is no parameter of every function that formats something.

/** The languages that a site can have. `afterWeekday` is ours, since Node and browsers disagree about that comma. */
export const languages = {
  'en-US': { name: 'English (United States)', hourCycle: 'h12', afterWeekday: ', ' },
  'en-GB': { name: 'English (United Kingdom)', hourCycle: 'h23', afterWeekday: ' ' },
  'en-IN': { name: 'English (India)', hourCycle: 'h12', afterWeekday: ', ' },
  'en-AU': { name: 'English (Australia)', hourCycle: 'h12', afterWeekday: ' ' },
} as const

export type Language = keyof typeof languages
export const languageCodes = Object.keys(languages) as Language[]
export const defaultLanguage: Language = 'en-US'

/** A stored language; the default if this version doesn't have it. */
export const languageOf = (code: string | undefined): Language =>
  languageCodes.find((one) => one === code) ?? defaultLanguage

// On `globalThis`, because our server and Next's bundles each load their own copy of this module.
const shared = globalThis as { quorumLanguage?: Language }

/** The site's language. A browser reads it from `data-language`, since translating a page changes `lang`. */
export function siteLanguage(): Language {
  return shared.quorumLanguage ?? languageOf(globalThis.document?.documentElement?.dataset.language)
}

/** Sets the language of this server process. */
export function setSiteLanguage(language: Language): void {
  shared.quorumLanguage = language
}

/** Returns a getter for a value that is costly to make, such as a formatter. It is made once for each language. */
export function perLanguage<T>(make: (language: Language) => T): () => T {
  const made: Partial<Record<Language, T>> = {}
  return () => (made[siteLanguage()] ??= make(siteLanguage()))
}

/** The language to suggest for a browser's. If we lack it, that is the English whose dates and clock come closest. */
export function suggestLanguage(browser: string): Language {
  const [base] = browser.split('-')
  const same = languageCodes.find((code) => code === browser || (base !== 'en' && code.split('-')[0] === base))
  if (same) return same
  if (browser.endsWith('-IN')) return 'en-IN'
  const format = new Intl.DateTimeFormat(browser, { month: 'long', day: 'numeric', hour: 'numeric' })
  if (!format.resolvedOptions().hour12) return 'en-GB'
  return format.formatToParts(0)[0]?.type === 'day' ? 'en-AU' : 'en-US'
}
