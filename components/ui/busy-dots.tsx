import type { ReactNode } from 'react'

/** A busy indicator: three dots below a button's label. They don't change the button's size. */
export function BusyDots({ on }: { on: boolean }): ReactNode {
  if (!on) return null
  return (
    <span aria-hidden="true" className="busy">
      <i />
      <i />
      <i />
    </span>
  )
}
