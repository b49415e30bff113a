import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { fieldId } from '#components/ui/field.tsx'
import type { SiteTextKey } from '#domains/site/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { settingsFormScope } from './settings-form-values.ts'

/** Opens Site settings at the field of one of the site's texts. */
export function EditSiteTextLink({ text }: { text: SiteTextKey }): ReactNode {
  return (
    <ButtonLink href={`${paths.organizeSettings()}#${fieldId(text, settingsFormScope)}`} variant="secondary" plain>
      {t('Edit')}
    </ButtonLink>
  )
}
