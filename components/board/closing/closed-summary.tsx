'use client'

import { ArrowRight } from 'lucide'
import { memo, type ReactNode, use } from 'react'
import { BarMiddle } from '#components/board/bar/bar.tsx'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { AllTopicsContext } from '#components/board/parts/render-all-topics-context.ts'
import { useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { useTypedIds } from '#components/board/takeaway/answers-context.tsx'
import { useTopicIds } from '#components/board/topics/list.tsx'
import { OwnVotesSummary } from '#components/board/voting/own-votes-summary.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { BoardOutcomeList } from './board-outcome-list.tsx'
import { wasClosedInMeeting } from './closed-board.ts'
import { ClosedEarlyNotice } from './closed-early-notice.tsx'
import { ClosingRound, useMayWriteTakeaway } from './closing-round.tsx'
import { RatingResult, RatingScale, useMayRate } from './event-rating.tsx'
import { NextEventCard } from './next-event-card.tsx'
import { NextSeatOffer } from './next-seat-offer.tsx'
import { offersNotesByEmail } from './offers-notes.ts'
import { TimeSpent } from './time-spent.tsx'
import { TopicGroup } from './topic-group.tsx'
import { usePile } from './use-pile.ts'

export { BegunNotes } from './begun-notes.tsx'

/**
 * `isEarly`: the board was closed before its event, or the event was moved. `offersFollowUp`: the page has the takeaway,
 * the rating, the notes and the next date, which an early board has only if it reached a topic.
 */
function useClosedState(): { isEarly: boolean; offersFollowUp: boolean } {
  const event = useBoardEvent()
  const { practice } = useBoardLive()
  const hasStarted = useTimeHasCome(Date.parse(event.startsAt))
  const hasReachedTopic = useBoard(({ view }) => reachedTopicsOf(view).length > 0)
  const closedInMeeting = useBoard((state) => wasClosedInMeeting(state, event))

  const isEarly = !practice && !hasStarted && !closedInMeeting
  return { isEarly, offersFollowUp: !isEarly || hasReachedTopic }
}

/** The closed board: the closing round, and beside it the summary. `children` offers the notes by email. */
export function ClosedSummary({ children }: { children?: ReactNode }): ReactNode {
  const event = useBoardEvent()
  const { next, nextSeat } = event
  const { isEarly, offersFollowUp } = useClosedState()
  const cancelled = useBoard(({ view }) => view.cancelled)
  const mayWrite = useMayWriteTakeaway() && offersFollowUp
  const pile = usePile(mayWrite)
  return (
    <div className="board-body board-closed">
      {isEarly && !cancelled ? <ClosedEarlyNotice offersFollowUp={offersFollowUp} /> : null}
      <ClosingRound
        pile={pile}
        mayWrite={mayWrite}
        offersFollowUp={offersFollowUp}
        seatOffer={offersFollowUp && nextSeat ? <NextSeatOffer {...nextSeat} /> : null}
        notesOffer={offersFollowUp && offersNotesByEmail(event) ? children : null}
      />
      <div className="closed-side">
        <TimeSpent />
        <div className="board-folds">
          <AllTopicsAndNotes />
          <OwnVotesSummary />
        </div>
        <BoardOutcomeList frontId={pile.ids[0]} mayWrite={mayWrite} />
        {offersFollowUp ? <RatingResult /> : null}
        {offersFollowUp ? <NotesStatus place="side" /> : null}
        <NextEventCard next={offersFollowUp ? next : null} />
      </div>
    </div>
  )
}

// With `memo`, since the summary renders again at each key in the pile, and there may be hundreds of topics.
const AllTopicsAndNotes = memo(function AllTopicsAndNotes(): ReactNode {
  const hasTopics = useBoard(({ view }) => view.topics.length > 0)
  const ids = [...useTopicIds('discussed'), ...useTopicIds('open'), ...useTopicIds('parked')]
  const reachedIds = useBoard(({ view }) => reachedTopicsOf(view), haveSameItems).map(({ id }) => id)
  if (!hasTopics) return null

  return (
    <details id="all-topics" className="fold" open={use(AllTopicsContext)}>
      <summary>{t('All topics and notes')}</summary>
      <TopicGroup ids={ids.filter((id) => reachedIds.includes(id))} title={t('Discussed')} />
      <TopicGroup ids={ids.filter((id) => !reachedIds.includes(id))} title={t('Not reached')} />
    </details>
  )
})

/** The bar's content on the closed board: the rating, and the way to the notes. */
export function ClosedBar(): ReactNode {
  const { practice } = useBoardLive()
  const { offersFollowUp } = useClosedState()
  return (
    <>
      {offersFollowUp ? <RatingScale /> : null}
      <BarMiddle />
      {offersFollowUp && !practice ? <NotesButtons /> : null}
    </>
  )
}

function NotesButtons(): ReactNode {
  const { id, slug, hasNotes } = useBoardEvent()
  const writes = useBoard(({ viewer }) => viewer.writesNotes === true)
  // A screen has only one filled button, and while there is unsent text, that is Add.
  const hasUnsentText = useTypedIds().length > 0

  return (
    <>
      {hasNotes ? (
        <ButtonLink
          href={paths.notes(slug)}
          variant={hasUnsentText || writes ? 'secondary' : 'primary'}
          className={writes ? 'max-md:hidden' : 'next-step'}
        >
          {t('Read notes')}
        </ButtonLink>
      ) : (
        <NotesStatus place="bar" />
      )}
      {writes ? (
        <ButtonLink
          href={hasNotes ? paths.organizeNotesEditor(id) : paths.organizeNotes(id)}
          variant={hasUnsentText ? 'secondary' : 'primary'}
          className="next-step"
        >
          {hasNotes ? t('Edit notes') : t('Review the notes')}
          <Icon of={ArrowRight} size={18} />
        </ButtonLink>
      ) : null}
    </>
  )
}

/** Says that notes will follow: in the bar, unless a guest's rating needs the room there. */
function NotesStatus({ place }: { place: 'bar' | 'side' }): ReactNode {
  const { notesAreComing } = useBoardEvent()
  const writesNotes = useBoard(({ viewer }) => viewer.writesNotes === true)
  const isAtSide = useMayRate() && !writesNotes
  if (!notesAreComing || isAtSide !== (place === 'side')) return null

  return (
    <p className="bar-hint">
      {writesNotes ? t('Your draft is ready.') : t('Notes will follow once an organizer has reviewed them.')}
    </p>
  )
}
