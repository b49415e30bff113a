import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** A button that toggles whether other members can find this person by name in the search. */
export function SearchVisibilitySwitch({ findable, action }: { findable: boolean; action: FormAction }): ReactNode {
  return (
    <SingleButtonForm
      key={String(findable)}
      action={action}
      fields={{ to: findable ? 'off' : 'on' }}
      className="grid justify-items-start gap-4"
    >
      <p>
        {findable
          ? t('On. Members can find you by name when they search.')
          : t('Off. Want other members to find you by name when they search?')}
      </p>
      <SubmitButton variant="secondary">{findable ? t('Turn off') : t('Let members find me')}</SubmitButton>
    </SingleButtonForm>
  )
}
