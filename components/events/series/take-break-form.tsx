'use client'

import type { ReactNode } from 'react'
import { ErrorSummary } from '#components/organize/error-summary.tsx'
import type { FormAction } from '#components/organize/form-state.ts'
import { useForm } from '#components/organize/use-form.ts'
import { TextArea } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { t } from '#lib/translation/t'

const scope = 'break'

type Props = { who: string; action: FormAction; seriesId: string; cancelsEvents: boolean; children: ReactNode }

/** The fold that starts a break. `children` say what that does. */
export function TakeBreakForm({ who, action, seriesId, cancelsEvents, children }: Props): ReactNode {
  const { state, failure, submit, field } = useForm(action, { scope })
  // Not translated: a storage key.
  const draftName = `break ${seriesId}`

  return (
    <details className="fold max-w-[46rem]" open={Boolean(failure)}>
      <summary>{t('Take a break')}</summary>
      <form action={submit} className="mt-4 mb-4 grid gap-6">
        <UnsavedDraft who={who} name={draftName} answer={state} />
        <ErrorSummary failure={failure} scope={scope} />
        <input type="hidden" name="id" value={seriesId} />
        {children}
        {cancelsEvents ? (
          <TextArea
            {...field('reason')}
            label={t('Reason')}
            hint={t('It goes into the email and on the events’ pages.')}
            rows={2}
            optional
          />
        ) : null}
        <div>
          <SubmitButton variant="secondary">{t('Take a break')}</SubmitButton>
        </div>
      </form>
    </details>
  )
}
