import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { OnOffForm } from '#components/organize/on-off-form.tsx'
import { t } from '#lib/translation/t'

/** A button that toggles whether the pages of this person's upcoming events name them. */
export function AlwaysNamedSwitch({ isOn, action }: { isOn: boolean; action: FormAction }): ReactNode {
  return (
    <OnOffForm isOn={isOn} action={action} button={isOn ? t('Turn off') : t('Always show my name')}>
      {isOn
        ? t('On. When you have a seat, the event’s page shows your name, except under the Chatham House Rule.')
        : t('Off. You choose with each seat whether the event’s page shows your name.')}
    </OnOffForm>
  )
}
