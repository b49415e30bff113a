import type { ComponentProps, ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { languageCodes, languages } from '#lib/language'
import { t } from '#lib/translation/t'

/** The choice of the site's language. */
export function LanguageField(props: Omit<ComponentProps<typeof Select>, 'label'>): ReactNode {
  return (
    <Select label={t('Language')} hint={t('For dates, times, numbers and the order of names.')} {...props}>
      {languageCodes.map((code) => (
        <option key={code} value={code} lang={code}>
          {languages[code].name}
        </option>
      ))}
    </Select>
  )
}
