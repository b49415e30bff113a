import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { FormAction } from './form-state.ts'
import { SingleButtonForm } from './single-button-form.tsx'

type Props = { isOn: boolean; action: FormAction; button: string; children: ReactNode }

/** Says how a setting stands (`children`), above a button that turns it the other way. */
export function OnOffForm({ isOn, action, button, children }: Props): ReactNode {
  return (
    <SingleButtonForm
      key={String(isOn)}
      action={action}
      fields={{ to: isOn ? 'off' : 'on' }}
      className="grid justify-items-start gap-4"
    >
      <p>{children}</p>
      <SubmitButton variant="secondary">{button}</SubmitButton>
    </SingleButtonForm>
  )
}
