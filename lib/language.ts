import { singleton } from './singleton.ts'

// A site has one language. Views read it from here, so that it is no parameter of every function that formats something.
// It is the only global state that a view may read. Servers load it at their start and on a notification, and workers before
// each job.

type LanguageSettings = {
  name: string
  hourCycle: 'h12' | 'h23'
  /** What follows a weekday. Node and browsers disagree about that comma. */
  afterWeekday: string
  /** The first day of a month, if that isn't written "1". `Intl` doesn't know this. */
  firstOfMonth?: string
  /** The name of its PO file in lib/translation/catalogs. English has none. */
  catalog?: string
  /** Set until a speaker has read the catalog. */
  isModelTranslated?: boolean
}

/** English with accents and a third longer, and with Greek dates. Tests use it to find texts that aren't translated. */
export const testLanguage = 'el-XA' as const

const settings = {
  'en-US': { name: 'English (United States)', hourCycle: 'h12', afterWeekday: ', ' },
  'en-GB': { name: 'English (United Kingdom)', hourCycle: 'h23', afterWeekday: ' ' },
  'en-IN': { name: 'English (India)', hourCycle: 'h12', afterWeekday: ', ' },
  'en-AU': { name: 'English (Australia)', hourCycle: 'h12', afterWeekday: ' ' },
  'de-DE': { name: 'Deutsch', hourCycle: 'h23', afterWeekday: ', ', catalog: 'de', isModelTranslated: true },
  'es-ES': { name: 'Español', hourCycle: 'h23', afterWeekday: ', ', catalog: 'es', isModelTranslated: true },
  'fr-FR': {
    name: 'Français',
    hourCycle: 'h23',
    afterWeekday: ' ',
    firstOfMonth: '1er',
    catalog: 'fr',
    isModelTranslated: true,
  },
  'pt-BR': {
    name: 'Português (Brasil)',
    hourCycle: 'h23',
    afterWeekday: ', ',
    firstOfMonth: '1º',
    catalog: 'pt_BR',
    isModelTranslated: true,
  },
  [testLanguage]: { name: 'Ťéšť', hourCycle: 'h23', afterWeekday: ' ' },
} satisfies Record<string, LanguageSettings>

export type Language = keyof typeof settings
export const languages: Record<Language, LanguageSettings> = settings
export const languageCodes = Object.keys(languages) as Language[]
export const offeredLanguages: Language[] = languageCodes.filter((code) => code !== testLanguage)
export const defaultLanguage: Language = 'en-US'

/** A stored language; the default if this version doesn't have it. */
export const languageOf = (code: string | undefined): Language =>
  languageCodes.find((one) => one === code) ?? defaultLanguage

const current = singleton<Language>('language', () => defaultLanguage)

export const siteLanguage = (): Language => current.value

/** Sets the language of this process or browser tab. */
export function setSiteLanguage(language: Language): void {
  current.value = language
}

/** Returns a getter for a value that is costly to make, such as a formatter. It is made once for each language. */
export function perLanguage<T>(make: (language: Language) => T): () => T {
  const made: Partial<Record<Language, T>> = {}
  return () => (made[siteLanguage()] ??= make(siteLanguage()))
}

/** The language to suggest for a browser's. If we lack it, that is the English whose dates and clock come closest. */
export function suggestLanguage(browser: string): Language {
  const [base] = browser.split('-')
  const same = offeredLanguages.find((code) => code === browser || (base !== 'en' && code.split('-')[0] === base))
  if (same) return same
  if (browser.endsWith('-IN')) return 'en-IN'
  const format = new Intl.DateTimeFormat(browser, { month: 'long', day: 'numeric', hour: 'numeric' })
  if (!format.resolvedOptions().hour12) return 'en-GB'
  return format.formatToParts(0)[0]?.type === 'day' ? 'en-AU' : 'en-US'
}
