import type { ReactNode } from 'react'
import { encode } from 'uqr'

/** A QR code (ISO/IEC 18004). It stays dark on light in dark mode, as many cameras can't read inverted codes. */
export function QrCode({ text, label, className }: { text: string; label: string; className?: string }): ReactNode {
  const { data, size } = encode(text, { ecc: 'M', border: 2 })
  const squares = data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : [])))
  return (
    <svg
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={label}
      className={className}
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={squares.join('')} fill="#000" />
    </svg>
  )
}
