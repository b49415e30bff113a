import { onTestFinished } from 'vitest'
import type { Language } from '#lib/language'
import { compileCatalog, loadCatalog } from '#lib/translation/catalogs'
import { messagesOf } from '#lib/translation/t'

/** Gives a language these translations until the test ends. The real entries may be missing or fuzzy, which fails no test. */
export function giveTranslations(language: Language, byEnglish: Record<string, string>): void {
  loadCatalog(language)
  const messages = messagesOf(language)
  const before = { ...messages }

  const entries = Object.entries(byEnglish).map(([english, text]) => `msgid "${english}"\nmsgstr "${text}"\n`)
  const { all } = compileCatalog(['msgid ""\nmsgstr ""\n', ...entries].join('\n'), language)
  Object.assign(messages, all)

  onTestFinished(() => {
    for (const key of Object.keys(all)) delete messages[key]
    Object.assign(messages, before)
  })
}
