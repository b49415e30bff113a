import type { ReactNode } from 'react'
import type { FormAction } from './form-state.ts'
import { OnOffSwitch, type OnOffSwitchProps } from './on-off-switch.tsx'
import { SingleButtonForm } from './single-button-form.tsx'

type Props = OnOffSwitchProps & {
  action: FormAction
  /** Hidden fields to send beside `to`. */
  fields?: Record<string, string>
}

/** A setting as a switch. It is a form's button, so it works without JavaScript, and takes effect at once. */
export function OnOffForm({ action, fields = {}, ...onOff }: Props): ReactNode {
  return (
    <SingleButtonForm action={action} fields={fields} className="on-off">
      <OnOffSwitch {...onOff} />
    </SingleButtonForm>
  )
}
