'use client'

import { type ReactNode, useId } from 'react'
import { usePendingActionMark } from '#components/ui/use-pending-action-mark.ts'

export type OnOffSwitchProps = { isOn: boolean; label: ReactNode; hint: ReactNode }

/** A switch that submits its form, with the new state in the field `to`. */
export function OnOffSwitch({ isOn, label, hint }: OnOffSwitchProps): ReactNode {
  const id = useId()
  const mark = usePendingActionMark()

  return (
    <div className="on-off-row">
      <input type="hidden" name="to" value={isOn ? 'off' : 'on'} />
      <div>
        <label htmlFor={id}>{label}</label>
        <p id={`${id}-hint`} className="fact text-muted">
          {hint}
        </p>
      </div>
      <button type="submit" id={id} role="switch" aria-checked={isOn} aria-describedby={`${id}-hint`} {...mark} />
    </div>
  )
}
