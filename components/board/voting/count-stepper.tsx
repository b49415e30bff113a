'use client'

import { Minus, Plus } from 'lucide'
import { type ReactNode, useId } from 'react'
import { Icon } from '#components/ui/icon.tsx'

type Props = {
  label: ReactNode
  lessLabel: string
  moreLabel: string
  count: number
  least?: number
  onChange: (count: number) => void
}

/** A row with a label and “− 2 +”. */
export function CountStepper({ label, lessLabel, moreLabel, count, least = 0, onChange }: Props): ReactNode {
  const labelId = useId()
  const isLeast = count <= least
  return (
    <div className="count-stepper">
      <span id={labelId} className="count-label">
        {label}
      </span>
      <button
        type="button"
        aria-label={lessLabel}
        aria-disabled={isLeast || undefined}
        onClick={isLeast ? undefined : () => onChange(count - 1)}
      >
        <Icon of={Minus} size={18} />
      </button>
      <output aria-labelledby={labelId}>{count}</output>
      <button type="button" aria-label={moreLabel} onClick={() => onChange(count + 1)}>
        <Icon of={Plus} size={18} />
      </button>
    </div>
  )
}
