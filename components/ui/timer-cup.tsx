'use client'

import { type ReactNode, useState } from 'react'
import { DotRing } from './dot-ring.tsx'
import { maxDots } from './dots.tsx'

/**
 * A change in the time left is animated only above this many thousandths of the total. A normal one-second tick is
 * less, even on a one-minute timer.
 */
const animationThreshold = 50

/**
 * A timer drawn as coffee that drains clockwise, with `label` ("3:06") in the middle and a dot for each person.
 * `fraction` (0 to 1) is the time left. `note` is a word below the label ("paused"), and `text` is for screen readers.
 * `over` means that time is up, which highlights the empty cup.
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
  const under = total > maxDots ? `${filled} of ${total}` : note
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

/**
 * Whether the time left just changed by a large step, such as an added minute, and should be animated. Normal
 * one-second ticks are not animated, because that would keep a phone rendering for the whole event.
 */
function useShouldAnimateCup(left: number): boolean {
  const [levels, setLevels] = useState({ now: left, before: left })
  if (levels.now !== left) setLevels({ now: left, before: levels.now })
  return Math.abs(levels.now - levels.before) > animationThreshold
}

/** The font size of the timer's label. "12:00" and longer labels get a smaller size, to fit inside the cup. */
function labelFontSize(label: string): number {
  return label.length > 5 ? 20 : label.length > 4 ? 26 : 32
}

function CoffeeArc({
  left,
  shouldAnimate,
  r,
  width,
  className,
}: {
  left: number
  shouldAnimate: boolean
  r: number
  width: number
  className: string
}): ReactNode {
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
