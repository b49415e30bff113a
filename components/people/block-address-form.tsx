'use client'

import type { ReactNode } from 'react'
import { type PanelState, ToolbarPanel } from '#components/organize/toolbar-panel.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

const scope = 'block'

/** For people who may sign in but have no page: they were only asked, or have an address at a listed domain. */
export function BlockAddressForm({ action, panel }: { action: FormAction; panel: PanelState }): ReactNode {
  const { failure, submit, field } = useForm(action, { scope })

  return (
    <ToolbarPanel {...panel} title={t('Block someone who isn’t listed')} isOpen={panel.isOpen || failure !== null}>
      <form action={submit} className="grid gap-5">
        <ErrorSummary failure={failure} scope={scope} />
        <TextInput
          {...field('email')}
          type="email"
          label={t('Address to block')}
          hint={t('A block keeps them from signing in.')}
          autoComplete="off"
          required
        />
        <div>
          <SubmitButton variant="danger">{t('Block')}</SubmitButton>
        </div>
      </form>
    </ToolbarPanel>
  )
}
