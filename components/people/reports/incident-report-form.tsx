import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { TextArea, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The form to report an incident to the organizers. It can be sent anonymously. Works without JavaScript. */
export function IncidentReportForm({ draft }: { draft: Draft | null }): ReactNode {
  const field = draftFieldOf(draft, 'report')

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
      <TrapField />
    </form>
  )
}
