import type { IconNode } from 'lucide'
import type { ReactNode } from 'react'
import { dateTileOf } from '#lib/time/local-format'
import { Icon } from './icon.tsx'

/** A small calendar tile with month and day. Screen readers skip it, so write the date beside it. */
export function DateTile({ local }: { local: Date }): ReactNode {
  const { month, day } = dateTileOf(local)
  return <span aria-hidden="true" className="tile date-tile" data-month={month} data-day={day} />
}

/** An icon in a box of the same size as a `DateTile`. */
export function IconTile({ of }: { of: IconNode }): ReactNode {
  return (
    <span className="tile">
      <Icon of={of} size={22} />
    </span>
  )
}
