import type { ReactNode } from 'react'
import { maxDots } from './count-dots-and-bar.tsx'

const radius = 88

function roundToTwoDecimals(value: number): number {
  return Math.round(value * 100) / 100
}

/** The dots run clockwise from the top, in a 200 × 200 box. They get smaller if there are many. */
export function layOutDotsOnRing(total: number): { x: number; y: number; r: number }[] {
  const r = roundToTwoDecimals(Math.min(7.6, ((2 * Math.PI * radius) / Math.max(total, 1)) * 0.27))
  return Array.from({ length: total }, (_, at) => {
    const angle = (at / total) * 2 * Math.PI
    return {
      x: roundToTwoDecimals(100 + radius * Math.sin(angle)),
      y: roundToTwoDecimals(100 - radius * Math.cos(angle)),
      r,
    }
  })
}

/** One dot per person, filled clockwise, or a single arc for many people. Must be inside a 200 × 200 SVG. */
export function DotRing({ total, filled }: { total: number; filled: number }): ReactNode {
  if (total > maxDots) {
    const share = Math.round((Math.min(filled, total) / total) * 1000)
    return (
      <g fill="none" strokeWidth="8" transform="rotate(-90 100 100)">
        <circle cx="100" cy="100" r={radius} className="stroke-rim-soft" />
        <circle
          cx="100"
          cy="100"
          r={radius}
          className="ring-arc stroke-rim"
          pathLength="1000"
          strokeDasharray={`${share} 1000`}
        />
      </g>
    )
  }
  return layOutDotsOnRing(total).map((dot, at) => (
    <circle
      key={`${dot.x} ${dot.y}`}
      cx={dot.x}
      cy={dot.y}
      r={roundToTwoDecimals(dot.r - 1.1)}
      strokeWidth="2.2"
      className={at < filled ? 'dot on' : 'dot'}
    />
  ))
}
