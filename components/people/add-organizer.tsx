'use client'

import type { ReactNode } from 'react'
import { type PanelState, ToolbarPanel } from '#components/organize/toolbar-panel.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'
import { NewMemberHint } from './new-member-hint.tsx'

const scope = 'organizer'

export function AddOrganizer({ action, panel }: { action: FormAction; panel: PanelState }): ReactNode {
  const { failure, submit, field } = useForm(action, { scope })
  return (
    <ToolbarPanel {...panel} title={t('Add an organizer')} isOpen={panel.isOpen || failure !== null}>
      <form action={submit} className="grid gap-5">
        <p>
          {t('Organizers see everyone’s email address, and they can change everything on this site. We’ll email them.')}
        </p>
        <ErrorSummary failure={failure} scope={scope} />
        <TextInput {...field('email')} type="email" label={t('Their email')} autoComplete="off" required />
        <NewMemberHint />
        <TextInput
          {...field('name')}
          label={t('Their name')}
          hint={t('Needed unless we know it already.')}
          autoComplete="off"
        />
        <div>
          <SubmitButton>{t('Make organizer')}</SubmitButton>
        </div>
      </form>
    </ToolbarPanel>
  )
}
