'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { OnlookerNote } from '#components/board/privacy-note.tsx'
import { cx } from '#components/ui/cx.ts'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import { t } from '#lib/translation/t'
import { isAskedAboutMeeting, mayWriteTakeaway } from './closed-board.ts'
import { OwnSentences } from './own-sentences.tsx'
import { QuestionPile } from './question-pile.tsx'
import { TakeawayList } from './takeaway-list.tsx'
import type { Pile } from './use-pile.ts'

const doubleTapMs = 500

export function useMayWriteTakeaway(): boolean {
  const { pageTime } = useBoardLive()
  return useBoard((state) => mayWriteTakeaway(state, pageTime))
}

type Props = { pile: Pile; mayWrite: boolean; offersFollowUp: boolean; seatOffer?: ReactNode; notesOffer?: ReactNode }

/** The closing round on the café table: a pile of questions, and after it the viewer's own sentences. */
export function ClosingRound({ pile, mayWrite, offersFollowUp, seatOffer, notesOffer }: Props): ReactNode {
  const hasTakeaways = useBoard(({ view }) => Boolean(view.closing?.length))
  const hasJustTurned = useJustChanged(pile.ids[0] ?? '', doubleTapMs)

  const isAsking = pile.ids.length > 0
  const isDone = mayWrite && !isAsking
  const heading = <h2 className="stage-title heading-tight">{t('Takeaways')}</h2>
  return (
    <section
      id="closing-round"
      aria-label={t('Closing round')}
      data-home="closing-round"
      tabIndex={-1}
      className="stage outline-none"
    >
      <div className={cx('stage-table closing-table', hasJustTurned && 'just-turned')}>
        {isDone ? heading : null}
        {isDone ? <OwnSentences onOpen={pile.open} /> : <QuestionPile pile={pile} />}
        {mayWrite || hasTakeaways ? null : <h2 className="stage-title heading-tight">{t('This board is closed.')}</h2>}
        <OnlookerNote />
        {offersFollowUp ? <WhyNoTakeaway /> : null}
        {notesOffer ? <NotesOffer isFolded={isAsking}>{notesOffer}</NotesOffer> : null}
        {seatOffer}
        {!isDone && hasTakeaways ? heading : null}
        <TakeawayList includesOwn={!isDone} />
      </div>
    </section>
  )
}

/** For a guest with a seat who is not known to have come. */
function WhyNoTakeaway(): ReactNode {
  const { pageTime } = useBoardLive()
  const isLeftOut = useBoard(
    (state) => state.viewer.going && isClosingRoundOpen(state.view, pageTime) && !isAskedAboutMeeting(state),
  )
  return isLeftOut ? (
    <p>{t('Were you there? To add a takeaway, ask an organizer to check you in, and reload this page.')}</p>
  ) : null
}

/** While it is folded, the form shows only as the address's `:target`. Sending it returns to that address. */
function NotesOffer({ isFolded, children }: { isFolded: boolean; children: ReactNode }): ReactNode {
  return (
    <div className={cx('notes-offer', isFolded && 'folded second-choice')}>
      {isFolded ? (
        <a href="#email-notes">{t('Email me the notes')}</a>
      ) : (
        <h2 className="text-lead">{t('Want the notes?')}</h2>
      )}
      {children}
    </div>
  )
}
