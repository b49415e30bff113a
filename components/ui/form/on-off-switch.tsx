'use client'

import { type ComponentProps, type ReactNode, useId } from 'react'
import { usePendingActionMark } from '#components/ui/use-pending-action-mark.ts'

export type OnOffSwitchProps = { isOn: boolean; label: ReactNode; hint: ReactNode; autoFocus?: boolean }

/** A row with a label, a hint and a switch. */
export function OnOffSwitch({ isOn, label, hint, autoFocus }: OnOffSwitchProps): ReactNode {
  const id = useId()

  return (
    <div className="on-off-row">
      <div>
        <label htmlFor={id}>{label}</label>
        <p id={`${id}-hint`} className="fact text-muted">
          {hint}
        </p>
      </div>
      <SwitchButton isOn={isOn} id={id} autoFocus={autoFocus} aria-describedby={`${id}-hint`} />
    </div>
  )
}

/** A switch that submits its form, with the new state in the field `to`. It needs a label. */
export function SwitchButton({ isOn, ...button }: { isOn: boolean } & ComponentProps<'button'>): ReactNode {
  const mark = usePendingActionMark()

  return (
    <>
      <input type="hidden" name="to" value={isOn ? 'off' : 'on'} />
      <button type="submit" role="switch" aria-checked={isOn} className="switch" {...button} {...mark} />
    </>
  )
}
