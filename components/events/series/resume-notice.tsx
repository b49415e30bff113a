import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t, tIn } from '#lib/translation/t'

type Props = { seriesId: string; nextDates: readonly string[]; hasCanceledDates: boolean; resume: FormAction }

/** Says that a series takes a break, and shows the dates that Resume brings. */
export function ResumeNotice({ seriesId, nextDates, hasCanceledDates, resume }: Props): ReactNode {
  return (
    <Notice title={t('This series is taking a break.')} className="mb-8">
      <SingleButtonForm action={resume} fields={{ id: seriesId }} className="grid justify-items-start gap-3">
        <p>{t('Resume goes on with these dates. For another day or place, edit the series first.')}</p>
        <ul className="list-disc ps-5">
          {nextDates.map((date) => (
            <li key={date}>{date}</li>
          ))}
        </ul>
        {hasCanceledDates ? (
          <p>{t('To bring back a canceled date too, open it below and press Uncancel event.')}</p>
        ) : null}
        <SubmitButton>{tIn('series', 'Resume')}</SubmitButton>
      </SingleButtonForm>
    </Notice>
  )
}
