import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { ManagedPerson } from '#domains/people/manage/view'
import { t } from '#lib/translation/t'

type Props = { person: ManagedPerson; changeName: FormAction }

/** Hides an offensive name from others, or shows it again. */
export function HideNameForm({ person: { id, nameHidden }, changeName }: Props): ReactNode {
  return (
    <SingleButtonForm
      action={changeName}
      fields={{ personId: id, name: nameHidden ? 'shown' : 'hidden' }}
      className="grid max-w-[34rem] justify-items-start gap-4"
    >
      <p>
        {nameHidden
          ? t('Others see “Someone” instead of this name.')
          : `${t('Is the name offensive? Others will see “Someone” instead.')} ${t('Saved notes lose this name beside its actions, and won’t get it back if you show it again.')}`}
      </p>
      <SubmitButton variant="secondary">{nameHidden ? t('Show name') : t('Hide name')}</SubmitButton>
    </SingleButtonForm>
  )
}
