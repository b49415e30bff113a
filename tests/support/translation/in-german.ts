import { inLanguage } from '#lib/translation/catalogs'
import { t } from '#lib/translation/t'

/** A text as a German site shows it: in English, while its entry is missing or fuzzy. */
export const inGerman = (english: string): string => inLanguage('de-DE', () => t(english))
