import type { ReactNode } from 'react'
import { maxDots } from './count-dots-and-bar.tsx'
import { DotRing } from './dot-ring.tsx'

type Props = { total: number; filled: number; label: string; className?: string }

/** A coffee cup with one dot per person around it. `label` is for screen readers. Never use it as decoration. */
export function HeadCountCup({ total, filled, label, className }: Props): ReactNode {
  return (
    <svg viewBox="0 0 200 200" role="img" aria-label={label} className={className}>
      <DotRing total={total} filled={filled} />
      <circle cx="100" cy="100" r="70" className="fill-surface stroke-rim" strokeWidth="3.5" />
      <circle cx="100" cy="100" r="62.5" className="fill-coffee stroke-crema" strokeWidth="1.6" />
      <path
        d="M63.2 84.4a40 40 0 0 1 40.3-24.2"
        fill="none"
        className="stroke-crema"
        strokeWidth="4.5"
        strokeLinecap="round"
      />
      {total > maxDots ? (
        <text x="100" y="108" textAnchor="middle" fontSize="15" className="cup-note">
          {filled} of {total}
        </text>
      ) : null}
    </svg>
  )
}
