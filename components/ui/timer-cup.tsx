'use client'

import { type ReactNode, useState } from 'react'
import { t } from '#lib/translation/t'
import { maxDots } from './count-dots-and-bar.tsx'
import { DotRing } from './dot-ring.tsx'

/**
 * The cup animates only if the time left jumps by more than this, in thousandths of the total time. A normal one-second
 * tick is less, even on a one-minute timer.
 */
const animationThreshold = 50

/**
 * A timer drawn as a coffee cup, with a dot for each person. `fraction` (0 to 1) is the time left, `label` is the time
 * ("3:06"), and `note` is a word below it ("paused"). `text` is for screen readers. `over` means that time is up.
 */
export function TimerCup({
  fraction,
  label,
  note,
  text,
  total,
  filled,
  over = false,
  className,
}: {
  fraction: number
  label: string
  note?: string
  text: string
  total: number
  filled: number
  over?: boolean
  className?: string
}): ReactNode {
  const left = Math.round(Math.min(1, Math.max(0, fraction)) * 1000)
  const shouldAnimate = useShouldAnimateCup(left)
  const under = note ?? (total > maxDots ? t('{count} of {total}', { count: filled, total }) : null)
  return (
    <svg viewBox="0 0 200 200" role="img" aria-label={text} className={className}>
      <DotRing total={total} filled={filled} />
      <circle cx="100" cy="100" r="60" fill="none" strokeWidth="27" className="stroke-rim-soft" />
      {over ? <circle cx="100" cy="100" r="72" fill="none" strokeWidth="3" className="stroke-now" /> : null}
      <g fill="none" transform="rotate(-90 100 100)">
        <CoffeeArc left={left} shouldAnimate={shouldAnimate} r={60} width={27} className="stroke-coffee" />
        <CoffeeArc left={left} shouldAnimate={shouldAnimate} r={72.4} width={2.2} className="stroke-crema" />
      </g>
      <text
        x="100"
        y={under ? 96 : 101}
        textAnchor="middle"
        dominantBaseline="central"
        fontSize={labelFontSize(label)}
        className="timer-label"
      >
        {label}
      </text>
      {under ? (
        <text x="100" y="121" textAnchor="middle" fontSize="8.5" className="timer-note">
          {under}
        </text>
      ) : null}
    </svg>
  )
}

/** Whether the time left jumped far enough to animate. Animating each tick would keep phones busy the whole event. */
function useShouldAnimateCup(left: number): boolean {
  const [levels, setLevels] = useState({ now: left, before: left })
  if (levels.now !== left) setLevels({ now: left, before: levels.now })
  return Math.abs(levels.now - levels.before) > animationThreshold
}

/** The font size of the timer's label. "12:00" and longer labels get a smaller size, to fit inside the cup. */
function labelFontSize(label: string): number {
  return label.length > 5 ? 20 : label.length > 4 ? 26 : 32
}

type CoffeeArcProps = { left: number; shouldAnimate: boolean; r: number; width: number; className: string }

function CoffeeArc({ left, shouldAnimate, r, width, className }: CoffeeArcProps): ReactNode {
  if (left === 0) return null
  return (
    <circle
      cx="100"
      cy="100"
      r={r}
      strokeWidth={width}
      pathLength="1000"
      strokeDasharray={`${left} 1000`}
      className={`coffee-left ${shouldAnimate ? 'pours ' : ''}${className}`}
    />
  )
}
