import type { ReactNode } from 'react'
import { TextArea, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { t } from '#lib/translation/t'

type Draft = { values: Record<string, string>; failure: Failure } | null

/** The form to report an incident to the organizers. It can be sent anonymously. Works without JavaScript. */
export function IncidentReportForm({ draft }: { draft: Draft }): ReactNode {
  const field = (name: string) => ({
    scope: 'report',
    name,
    defaultValue: draft?.values[name],
    errors: draft?.failure.fields?.[name],
  })
  return (
    <form method="post" action={paths.api.reports()} className="grid gap-5">
      <FormErrors failure={draft?.failure} scope="report" />
      <TextArea
        {...field('what')}
        label={t('What happened?')}
        hint={t('In your own words. You don’t need every detail.')}
        rows={7}
        required
      />
      <TextInput {...field('place')} label={t('Where and when')} optional />
      <TextInput
        {...field('contact')}
        type="email"
        label={t('Email')}
        optional
        hint={t('Leave blank to stay anonymous. Then we can’t ask questions or tell you what we did.')}
        autoComplete="email"
      />
      <div>
        <SubmitButton>{t('Send report')}</SubmitButton>
      </div>
    </form>
  )
}
