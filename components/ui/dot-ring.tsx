import type { ReactNode } from 'react'

const radius = 84.5

/** More dots than this would be too small to tell filled from hollow. */
const maxDotsOnRing = 48

/** Where the cup's handle is, and how much of the ring stays free for it, in degrees clockwise from the top. */
export const handleAngle = 77
const handleGap = 30

function roundToTwoDecimals(value: number): number {
  return Math.round(value * 100) / 100
}

function pointAt(degrees: number): { x: number; y: number } {
  const angle = (degrees * Math.PI) / 180
  return {
    x: roundToTwoDecimals(100 + radius * Math.sin(angle)),
    y: roundToTwoDecimals(100 - radius * Math.cos(angle)),
  }
}

/** The dots run clockwise from the cup's handle, in a 200 × 200 box. They get smaller if there are many. */
export function layOutDotsOnRing(total: number): { x: number; y: number; r: number }[] {
  const gap = Math.max(handleGap, 360 / total)
  const step = (360 - gap) / Math.max(total - 1, 1)
  const r = total > 36 ? 3.5 : 4.1

  return Array.from({ length: total }, (_, at) => ({ ...pointAt(handleAngle + gap / 2 + at * step), r }))
}

type Props = { total: number; filled: number }

/** One dot per person on the saucer, or a single arc for many people. Must be inside a 200 × 200 SVG. */
export function DotRing({ total, filled }: Props): ReactNode {
  if (total > maxDotsOnRing) return <PeopleArc total={total} filled={filled} />

  return layOutDotsOnRing(total).map((dot, at) => (
    <circle
      key={`${dot.x} ${dot.y}`}
      cx={dot.x}
      cy={dot.y}
      r={roundToTwoDecimals(dot.r - 0.7)}
      strokeWidth="1.4"
      className={at < filled ? 'dot on' : 'dot'}
    />
  ))
}

function PeopleArc({ total, filled }: Props): ReactNode {
  const from = pointAt(handleAngle + handleGap / 2)
  const to = pointAt(handleAngle - handleGap / 2)
  const path = `M${from.x} ${from.y}A${radius} ${radius} 0 1 1 ${to.x} ${to.y}`
  const share = Math.round((Math.min(filled, total) / total) * 1000)

  return (
    <g className="stroke-rim" strokeLinecap="round">
      <path d={path} strokeWidth="0.8" />
      {share > 0 ? <path d={path} strokeWidth="5" pathLength="1000" strokeDasharray={`${share} 1000`} /> : null}
    </g>
  )
}
