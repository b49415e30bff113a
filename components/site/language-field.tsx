import type { ComponentProps, ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { languageCodes, languages } from '#lib/language'

/** The choice of the site's language. */
export function LanguageField(props: Omit<ComponentProps<typeof Select>, 'label'>): ReactNode {
  return (
    <Select label="Language" hint="For dates, times, numbers and the order of names." {...props}>
      {languageCodes.map((code) => (
        <option key={code} value={code} lang={code}>
          {languages[code].name}
        </option>
      ))}
    </Select>
  )
}
