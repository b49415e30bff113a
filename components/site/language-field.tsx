import type { ComponentProps, ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { languages, offeredLanguages, siteLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** The choice of the site's language. */
export function LanguageField(props: Omit<ComponentProps<typeof Select>, 'label'>): ReactNode {
  return (
    <Select
      label={t('Language')}
      hint={t('For everyone’s pages, emails and dates. What you write stays as it is.')}
      {...props}
    >
      {[...new Set([...offeredLanguages, siteLanguage()])].map((code) => {
        const { name, isModelTranslated } = languages[code]
        return (
          <option key={code} value={code}>
            {isModelTranslated ? t('{name} (model-translated)', { name }) : name}
          </option>
        )
      })}
    </Select>
  )
}
