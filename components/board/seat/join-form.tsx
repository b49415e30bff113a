'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate, durationText } from '#components/board/live/labels-and-formatting.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { checkAdmission } from '#lib/board/decide/people'
import type { BoardView } from '#lib/board/view/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { JoinWithSeat } from './join-with-seat.tsx'
import { NameAndAdmissionCodeForm } from './name-and-admission-code-form.tsx'
import { WhoseSeat } from './who-you-are.tsx'

/** The form to join the board, for those who haven't yet. `scope` keeps ids unique if a page has two of them. */
export function JoinForm({ idea, scope = 'join' }: { idea: string; scope?: string }): ReactNode {
  const { slug } = useBoardEvent()
  const me = useBoard((state) => state.me)
  const signedOut = useBoard((state) => state.signedOut)
  const closed = useBoard((state) => state.view.stage === 'closed')
  const member = useBoard((state) => state.viewer.member)
  const seat = useBoard(({ view, viewer, me }) => (me || view.cancelled ? null : viewer.seat))
  const refused = useBoard(({ view, viewer }) => checkAdmission(view, viewer.member === null, viewer))
  const lead = useBoard(({ view }) => joinFormLeadTextOf(view, idea))
  // `idea` (a prefilled topic title) may hold half an emoji. `toWellFormed` makes it safe for a URL.
  const withIdea = paths.proposeIdea(slug, idea.toWellFormed())
  // The sign-in page ignores a return path of more than 200 characters. If it is longer, leave out `idea`.
  const signIn = paths.signIn(idea && withIdea.length <= 200 ? withIdea : paths.board(slug))
  // Someone who took part on another device can still join the closing round.
  if (closed) return seat ? <JoinWithSeat seat={seat} signIn={signIn} place={scope} /> : null
  if (seat?.state === 'named' && refused === 'code-needed')
    return (
      <>
        <WhoseSeat name={seat.name} signIn={null} />
        <NameAndAdmissionCodeForm scope={scope} signIn={signIn} lead={lead} asksCode />
      </>
    )
  if (seat) return <JoinWithSeat seat={seat} signIn={signIn} place={scope} refused={refused} />
  if (me?.removed)
    return (
      <Notice silent tone="warning" className="board-join">
        {t('A moderator removed you from this board. You can still follow along.')}
      </Notice>
    )
  if (me) return null
  if (signedOut)
    return (
      <Notice silent tone="warning" className="board-join">
        <p>
          {tRich('You’re signed out. <link>Sign in again</link> to take part, or just follow along.', {
            link: <a href={signIn} />,
          })}
        </p>
      </Notice>
    )
  if (refused === null) return <NameAndAdmissionCodeForm scope={scope} signIn={signIn} lead={lead} asksName />
  if (refused === 'code-needed')
    return <NameAndAdmissionCodeForm scope={scope} signIn={signIn} lead={lead} asksName={member === null} asksCode />
  return (
    <Notice silent className="board-join">
      <p>
        <CannotJoinReason refused={refused} slug={slug} signIn={member ? null : signIn} />{' '}
        {t('You can still follow along.')}
      </p>
    </Notice>
  )
}

function joinFormLeadTextOf({ phase, proposing, settings }: BoardView, idea: string): string {
  if (idea && proposing) return t('Join to propose “{title}”.', { title: bidiIsolate(idea.toWellFormed()) })
  if (phase === 'discussing') return t('We’re discussing: join to speak, take notes, and vote on more time.')
  return t('Everyone proposes topics and votes, then we discuss the favorites for {duration} each.', {
    duration: durationText(settings.ladder[0] ?? 300),
  })
}

type CannotJoinReasonProps = { refused: string; slug: string; signIn: string | null }

function CannotJoinReason({ refused, slug, signIn }: CannotJoinReasonProps): ReactNode {
  if (refused === 'board-locked') return t('The moderator locked this board, so no one new can join.')
  if (refused !== 'rsvps-only')
    return tRich('Only members can join. <link>Sign in</link> to take part.', {
      link: <a href={signIn ?? paths.signIn()} />,
    })
  const rsvp = <a href={paths.event(slug)} />
  return signIn
    ? tRich('Only people with an RSVP can join. <rsvp>RSVP</rsvp>, or <signIn>sign in</signIn> if you already have.', {
        rsvp,
        signIn: <a href={signIn} />,
      })
    : tRich('Only people with an RSVP can join. <rsvp>RSVP</rsvp>.', { rsvp })
}
