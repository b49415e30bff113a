'use client'

import { type ReactNode, useEffect } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { rememberNameOnBoard } from '#components/events/remembered-name-on-board.ts'
import { rememberHasTopicOnBoard } from '#components/events/remembered-topic-on-board.ts'
import { buttonClass } from '#components/ui/button-class.ts'
import { cx } from '#components/ui/cx.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { HaveSeatButton } from './have-seat-button.tsx'
import { isOnBoard, needsSeat } from './people.ts'

/** The bar's line for someone who can vote and propose, and might take that for having signed up. */
export function NoSeatLine(): ReactNode {
  const { seatOffer } = useBoardEvent()
  if (!useBoard((state) => needsSeat(state) && isOnBoard(state))) return null

  return (
    <p className="no-seat">
      {seatOffer ? t('You don’t have a seat yet') : t('You don’t have a seat, and RSVPs are closed')}
    </p>
  )
}

/** The bar's buttons before the event, for someone without an RSVP. A visitor may have one in another browser. */
export function SeatOffer({ idea }: { idea: string }): ReactNode {
  const { id, slug, seatOffer } = useBoardEvent()
  const openDialog = useDialog()
  const isVisitor = useBoard(({ viewer }) => viewer.member === null)
  const guestName = useBoard(({ me }) => (me?.guest ? me.name : ''))
  const hasTopic = useBoard(({ me }) => Boolean(me?.topics.length))

  useEffect(() => rememberNameOnBoard(id, guestName), [id, guestName])
  useEffect(() => rememberHasTopicOnBoard(id, hasTopic), [id, hasTopic])

  return (
    <div className={cx('seat-offer', guestName && seatOffer && 'is-crowded')}>
      {isVisitor ? <HaveSeatButton onClick={() => openDialog({ kind: 'sign-in', idea })} /> : null}
      {seatOffer ? (
        <a href={paths.rsvpForm(slug)} className={buttonClass({})}>
          {seatOffer}
        </a>
      ) : null}
    </div>
  )
}
