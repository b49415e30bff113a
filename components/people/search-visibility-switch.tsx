import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { OnOffForm } from '#components/organize/on-off-form.tsx'
import { t } from '#lib/translation/t'

/** A button that toggles whether other members can find this person by name in the search. */
export function SearchVisibilitySwitch({ findable, action }: { findable: boolean; action: FormAction }): ReactNode {
  return (
    <OnOffForm isOn={findable} action={action} button={findable ? t('Turn off') : t('Let members find me')}>
      {findable
        ? t('On. Members can find you by name when they search.')
        : t('Off. Want other members to find you by name when they search?')}
    </OnOffForm>
  )
}
