import type { ReactNode } from 'react'
import { trapFieldName } from '#domains/site/rules-doubtful-forms'
import { t } from '#lib/translation/t'

/** A field that only bots fill in: see app/_shared/doubtful-forms.ts. The label is for browsers without styles. */
export function TrapField(): ReactNode {
  return (
    <label className="hidden" aria-hidden="true">
      {t('Leave this empty')}
      <input type="text" name={trapFieldName} tabIndex={-1} autoComplete="off" />
    </label>
  )
}
