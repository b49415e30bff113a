import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** A button that toggles whether the pages of this person's upcoming events name them. */
export function AlwaysNamedSwitch({ isOn, action }: { isOn: boolean; action: FormAction }): ReactNode {
  return (
    <SingleButtonForm
      key={String(isOn)}
      action={action}
      fields={{ to: isOn ? 'off' : 'on' }}
      className="grid justify-items-start gap-4"
    >
      <p>
        {isOn
          ? t('On. When you have a seat, the event’s page shows your name, except under the Chatham House Rule.')
          : t('Off. You choose with each seat whether the event’s page shows your name.')}
      </p>
      <SubmitButton variant="secondary">{isOn ? t('Turn off') : t('Always show my name')}</SubmitButton>
    </SingleButtonForm>
  )
}
