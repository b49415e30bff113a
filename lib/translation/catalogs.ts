import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Messages } from '@lingui/core'
import { parsePo } from 'pofile-ts'
import { type Language, languages, setSiteLanguage, siteLanguage, testLanguage } from '#lib/language'
import { singleton } from '#lib/singleton'
import { type Area, areas } from './areas.ts'
import { pluralFormsOf, translationProblemOf, tryCompiling } from './check-translation.ts'
import { messageKeyOf, messagesOf } from './t.ts'

/** The file of a catalog; without a name, the template with all English texts. */
export const catalogFileOf = (name?: string): string =>
  join(process.cwd(), 'lib/translation/catalogs', name ? `${name}.po` : 'messages.pot')

/** What browsers load: the JSON of each area, and a version that changes with it. */
type BrowserCatalogs = { version: string; json: Record<Area, string> }

const loadedCatalogs = singleton<Partial<Record<Language, BrowserCatalogs>>>('catalogs', () => ({})).value

/** Loads a language's translations for `t`, once. Null for English. */
export function loadCatalog(language: Language): BrowserCatalogs | null {
  const { catalog } = languages[language]
  if (!catalog && language !== testLanguage) return null
  const loaded = loadedCatalogs[language]
  if (loaded) return loaded
  const { all, byArea } = compileCatalog(readFileSync(catalogFileOf(catalog), 'utf8'), language)
  Object.assign(messagesOf(language), all)
  const json = Object.fromEntries(areas.map((area) => [area, JSON.stringify(byArea[area])])) as Record<Area, string>
  const version = createHash('sha256').update(Object.values(json).join()).digest('hex').slice(0, 12)
  loadedCatalogs[language] = { version, json }
  return { version, json }
}

/** Compiles a PO file. An entry that is empty, marked as needing work, or broken is left out, so its English shows. */
export function compileCatalog(po: string, language: Language): { all: Messages; byArea: Record<Area, Messages> } {
  const all: Messages = {}
  const byArea: Record<Area, Messages> = { guest: {}, board: {}, organize: {} }
  const forms = pluralFormsOf(language)
  for (const {
    msgid,
    msgctxt,
    msgstr: [text],
    flags,
    obsolete,
    extractedComments,
  } of parsePo(po).items) {
    const isUsable = text && !flags.fuzzy && !obsolete && !translationProblemOf(msgid, text, forms)
    const message = language === testLanguage ? tryCompiling(msgid, toTestLanguage) : isUsable && tryCompiling(text)
    if (!message) continue
    const key = messageKeyOf(msgid, msgctxt)
    all[key] = message
    for (const area of areas) if (extractedComments.join().includes(area)) byArea[area][key] = message
  }
  return { all, byArea }
}

const accented = 'áƀçđéƒĝĥíĵķļɱñóƥɋŕšťúʋŵẋýž'

/** Accents each letter. Words get 42% longer, so a text with spaces about 35%. Tags, paths and web addresses stay. */
function toTestLanguage(text: string): string {
  return text.replace(/<\/?\w+>|\]\([^)]*\)|https?:\S*|([A-Za-z]+)/g, (kept, word?: string) =>
    word === undefined
      ? kept
      : word.padEnd(Math.round(word.length * 1.42), 'e').replace(/./g, (letter) => {
          const other = accented.charAt(letter.toLowerCase().charCodeAt(0) - 97)
          return letter < 'a' ? other.toUpperCase() : other
        }),
  )
}

/** Makes a value in another language than the site's. `make` must be synchronous, or other requests would see the switch. */
export function inLanguage<T>(language: Language, make: () => T): T {
  const before = siteLanguage()
  loadCatalog(language)
  setSiteLanguage(language)
  try {
    return make()
  } finally {
    setSiteLanguage(before)
  }
}
