'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isAskedAboutMeeting, mayWriteTakeaway } from '#components/board/live/closed-board.ts'
import { isModerator } from '#components/board/live/people.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { MoreButton } from '#components/board/parts/more-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { IdleCup } from '#components/board/stage/timer.tsx'
import { UnansweredTopics } from '#components/board/takeaway/unanswered-topics.tsx'
import { NoteAuthor } from '#components/board/topics/topic-note-list.tsx'
import { cx } from '#components/ui/cx.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import type { TakeawayView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { TakeawayForm, takeawayErrorKey } from './takeaway-form.tsx'

export function useMayWriteTakeaway(): boolean {
  const { pageTime } = useBoardLive()
  return useBoard((state) => mayWriteTakeaway(state, pageTime))
}

/** `notesOffer` takes the field's place once the viewer's takeaway is sent. */
type Props = { wasHeld: boolean; notesOffer?: ReactNode }

/** The closing round on the café table: asks for the topics' missing takeaways and each participant's own. */
export function ClosingRound({ wasHeld, notesOffer }: Props): ReactNode {
  const mayWrite = useMayWriteTakeaway() && wasHeld
  const all = useBoard(({ view }) => view.closing) ?? []
  const ownId = useBoard(({ me }) => me?.takeaway?.id)
  const unrated = useBoard(({ me }) => me?.rating === null && !me.ratedElsewhere)

  const asks = mayWrite && !ownId
  const ownFirst = all.toSorted((a, b) => Number(b.id === ownId) - Number(a.id === ownId))
  return (
    <section aria-label={t('Closing round')} data-home="closing-title" className="stage">
      <div className="stage-table closing-table">
        <UnansweredTopics asks={mayWrite} />
        <h2 id="closing-title" tabIndex={-1} className="stage-title heading-tight">
          {titleOf({ asks, offersNotes: Boolean(ownId && notesOffer), hasTakeaways: all.length > 0 })}
        </h2>
        {asks ? <TakeawayForm /> : null}
        {wasHeld ? <WhyNoTakeaway /> : null}
        {notesOffer ? <NotesOffer leads={ownId !== undefined}>{notesOffer}</NotesOffer> : null}
        {mayWrite && ownId && unrated ? (
          <p className="needs-script">
            {tRich('Thank you. One more thing: <link>rate the hour</link>.', { link: <a href="#rate-title" /> })}
          </p>
        ) : null}
        <RefusalMessage place={takeawayErrorKey} />
        <ul className="takeaways">
          {ownFirst.map((takeaway) => (
            <Takeaway
              key={takeaway.id}
              takeaway={takeaway}
              seed={String(all.indexOf(takeaway))}
              isOwn={takeaway.id === ownId}
            />
          ))}
          <li aria-hidden="true" className="closing-cup">
            <IdleCup />
          </li>
        </ul>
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

/** Below the takeaways until it `leads`. Only its style changes, so that a typed address stays. */
function NotesOffer({ leads, children }: { leads: boolean; children: ReactNode }): ReactNode {
  // The second tap of a double tap on Add takeaway would land on “Invite me to future events”.
  const hasJustMoved = useJustChanged(leads)
  return (
    <div className={cx('notes-offer', !leads && 'second-choice order-1', hasJustMoved && 'pointer-events-none')}>
      {children}
    </div>
  )
}

function titleOf(state: { asks: boolean; offersNotes: boolean; hasTakeaways: boolean }): string {
  if (state.asks) return t('What’s your takeaway?')
  if (state.offersNotes) return t('Want the notes?')

  return state.hasTakeaways ? t('Takeaways') : t('This board is closed.')
}

type TakeawayProps = { takeaway: TakeawayView; seed: string; isOwn: boolean }

function Takeaway({ takeaway: { id, text, authorId, hidden }, seed, isOwn }: TakeawayProps): ReactNode {
  const hasMenu = useBoard(isModerator) || (isOwn && !hidden)
  return (
    <StickyNote as="li" seed={seed} className={cx('takeaway', text.length > 90 && 'long')}>
      <p dir={directionOf(text)} className={hidden ? 'hidden-words' : undefined}>
        <TextWithLinks text={text} />
      </p>
      {hidden ? <HiddenByModeratorNotice id={id} /> : null}
      <div className="line-foot">
        <NoteAuthor authorId={authorId} isOwn={isOwn} />
        {hasMenu ? (
          <MoreButton label={t('More for {title}', { title: text })} dialog={{ kind: 'takeaway', lineId: id }} />
        ) : null}
      </div>
    </StickyNote>
  )
}
