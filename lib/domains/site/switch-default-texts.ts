import type { Tx } from '#lib/db/client'
import { defaultLanguage, type Language } from '#lib/language'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { inLanguage } from '#lib/translation/catalogs'
import { readSite, readSiteTexts, saveSiteText } from './store.ts'
import { siteTextKeys } from './view.ts'
import { defaultConduct } from './view-default-code-of-conduct.ts'
import { defaultSiteTexts, uneditedWordingsOf } from './view-default-texts.ts'

// Earlier releases wrapped the lines of the default texts.
const wordsOf = (markdown: string) => markdown.normalize().replace(/\s+/g, ' ').trim()

/** Replaces the stored texts that are unedited defaults with those of `language`. Call it before saving the new language. */
export async function switchDefaultTexts(tx: Tx, language: Language): Promise<void> {
  const previous = (await readSite(tx))?.language ?? defaultLanguage
  if (previous === language) return
  const stored = await readSiteTexts(tx)
  const after = inLanguage(language, defaultSiteTexts)

  for (const key of siteTextKeys) {
    // The settings form sends the default code of conduct back. It becomes blank again, which stands for the default.
    const unedited = inLanguage(previous, () => (key === 'conduct' ? [defaultConduct()] : uneditedWordingsOf(key)))
    const words = wordsOf(stored[key].markdown)
    if (words && unedited.map(wordsOf).includes(words)) await saveSiteText(tx, key, renderMarkdownOrThrow(after[key]))
  }
}
