'use client'

import type { ReactNode } from 'react'
import type { BoardEvent } from '#components/board/parts/event-context.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { paths } from '#lib/paths'

/** Leads from the closing round to a later event's RSVP form. An event outside this series is named. */
export function NextSeatOffer({ slug, title, isSameSeries, label }: NonNullable<BoardEvent['nextSeat']>): ReactNode {
  return (
    <p className="grid max-w-full justify-items-center gap-1">
      <a href={paths.rsvpForm(slug)} className={buttonClass({ variant: 'secondary' })}>
        {label}
      </a>
      {isSameSeries ? null : <bdi className="fact wrap-anywhere">{title}</bdi>}
    </p>
  )
}
