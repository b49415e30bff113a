'use client'

import type { ReactNode } from 'react'
import { TextArea, TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction, FormValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { t } from '#lib/translation/t'

const scope = 'invitation'

type Props = {
  /** The signed-in person's id, under which the unsaved draft is stored. */
  who: string
  values: FormValues
  recipients: number
  /** Whether the invitation was already sent, so that only newer subscribers get it now. */
  late: boolean
  action: FormAction
}

/**
 * Sends the invitation to subscribers, now or later, with a note. With `display: contents`, Send stays sticky for the
 * whole height of the form's parent.
 */
export function InviteSubscribersCard({ who, values, recipients, late, action }: Props): ReactNode {
  const { state, failure, submit, field, typed } = useForm(action, {
    scope,
    defaults: (result) => (result.failure ? result.values : values),
  })
  // Not translated: a storage key.
  const draftName = `invitation ${values.id}`
  return (
    <form action={submit} className="contents">
      <div className="grid max-w-[46rem] gap-5">
        <UnsavedDraft who={who} name={draftName} answer={state} />
        <ErrorSummary failure={failure} scope={scope} />
        <input type="hidden" name="id" value={values.id} />
        <input type="hidden" name="topics" value={values.topics} />
        <TextArea
          {...field('note')}
          label={t('Personal note')}
          hint={t('It opens the email. Markdown: **bold**, - for a list, [words](https://…) for a link.')}
          rows={3}
          optional
        />
        <div className="flex flex-wrap gap-3">
          {/* This button comes first, so that pressing Enter in a field saves instead of sending. */}
          <SubmitButton name="intent" value="save" variant="secondary">
            {t('Save and preview')}
          </SubmitButton>
          <SubmitButton name="intent" value="try" variant="secondary">
            {t('Send me a test')}
          </SubmitButton>
        </div>
        <p className="text-fine text-muted">
          {t(
            'No one gets it twice. People who already answered aren’t included. Saving or sending approves the topics that you see above.',
          )}
        </p>
        {late ? null : (
          <details className="fold" open={Boolean(typed.inviteDays)}>
            <summary>{t('Send it later')}</summary>
            <div className="mt-3 grid justify-items-start gap-4">
              <TextInput
                {...field('inviteDays')}
                inputMode="numeric"
                label={t('Days before the event')}
                hint={t('If you move the event, this moves too.')}
                optional
              />
              <SubmitButton name="intent" value="save" variant="secondary">
                {t('Save schedule')}
              </SubmitButton>
            </div>
          </details>
        )}
      </div>
      {recipients > 0 ? (
        <div className="sticky-buttons mt-5 max-w-[47.5rem] rounded-xl sm:justify-items-start">
          <SubmitButton name="intent" value={late ? 'send-late' : 'send'}>
            {t('Send to {count, plural, one {# subscriber} other {# subscribers}}', { count: recipients })}
          </SubmitButton>
        </div>
      ) : null}
    </form>
  )
}
