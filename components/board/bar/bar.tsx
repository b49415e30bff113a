'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { keepFocusInNote } from '#components/board/parts/focus-fields.ts'
import { useRunControls } from '#components/board/parts/on-demand-controls.ts'
import { JoinForm } from '#components/board/seat/join-form.tsx'
import { isModerator, isOnBoard, needsSeat, takesChanges } from '#components/board/seat/people.ts'
import { SeatOffer } from '#components/board/seat/seat-offer.tsx'
import { cx } from '#components/ui/cx.ts'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { t } from '#lib/translation/t'
import { BoardMessage } from './message.tsx'

/** Holds what to do now. `children` are the buttons of the phase; the next step comes after them, in the corner. */
export function BottomBar({ idea, children }: { idea: string; children: ReactNode }): ReactNode {
  const phase = useBoard(({ view }) => view.phase)
  const isOpen = useBoard(takesChanges)
  const controls = useRunControls()
  const justChanged = useJustChanged(phase)
  return (
    <section
      aria-label={t('What to do now')}
      onMouseDown={keepFocusInNote}
      className={cx('board-bar', controls && 'runs', justChanged && 'just-changed', isOpen && 'needs-script')}
    >
      {children}
      <SeatOfferOrJoinForm idea={idea} />
      {controls && isOpen ? <controls.NextStepButton /> : null}
    </section>
  )
}

/** Before the event, the way to a seat. Once it is live, the way onto the board. */
function SeatOfferOrJoinForm({ idea }: { idea: string }): ReactNode {
  const offersSeat = useBoard(needsSeat)
  const mustJoin = useBoard((state) => !isOnBoard(state) && !isModerator(state) && !state.rests)
  if (offersSeat) return <SeatOffer idea={idea} />

  return mustJoin ? <JoinForm idea={idea} /> : null
}

/** The free space of the bar, which holds the board's message. */
export function BarMiddle(): ReactNode {
  const controls = useRunControls()
  return (
    <div className="bar-middle">
      <BoardMessage slot="bar" />
      {controls ? <controls.UndoIconButton /> : null}
    </div>
  )
}
