import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

type Props = { seriesId: string; emails: number; renumber: FormAction }

export function RenumberNotice({ seriesId, emails, renumber }: Props): ReactNode {
  return (
    <Notice tone="warning" title={t('The numbers in the titles are out of order.')} className="mb-8">
      <SingleButtonForm action={renumber} fields={{ id: seriesId }} className="mt-2">
        <SubmitButton variant="secondary">
          {emails > 0
            ? t('Renumber and email {count, plural, one {# person} other {# people}} now', { count: emails })
            : t('Renumber')}
        </SubmitButton>
      </SingleButtonForm>
    </Notice>
  )
}
