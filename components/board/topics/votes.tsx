'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate, voteCountText } from '#components/board/live/labels-and-formatting.ts'
import { ownVoteCount } from '#components/board/voting/vote-button.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import type { Id } from '#lib/board/model/state'
import { t, tIn } from '#lib/translation/t'

/** Up to this many votes are drawn as dots. More don't fit on a card, so only the number is shown. */
const maxDots = 12

/** Shows a topic's votes, with the viewer's own highlighted. While votes are hidden, it shows only their own. */
export function TopicVotes({ topicId }: { topicId: Id }): ReactNode {
  const votes = useBoard((state) => state.index.topics.get(topicId)?.votes)
  const own = useBoard((state) => ownVoteCount(state, topicId))
  const idle = useBoard(({ view }) => view.phase === 'collecting' && !view.voting)
  if (votes === undefined)
    return own ? (
      <CountDots filled={own} own={own} label={own === 1 ? t('Your vote') : t('Your {count} votes', { count: own })} />
    ) : null
  // Don't show "0" before voting has opened.
  if (votes === 0 && idle) return null
  const label =
    own === 0
      ? voteCountText(votes)
      : t('{votes, plural, one {# vote} other {# votes}}, {own, plural, one {# is yours} other {# are yours}}', {
          votes,
          own,
        })
  const dots = votes > 0 && votes <= maxDots
  const count = own > 0 && !dots ? 'vote-count own' : 'vote-count'
  return (
    <span className="topic-votes">
      {dots ? <CountDots filled={votes} own={own} label={label} /> : null}
      <span {...(dots ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label })} className={count}>
        {votes}
      </span>
    </span>
  )
}

/** How many voters' names are shown before the rest are collapsed. */
const maxVoterNames = 4

/** Lists who voted for a topic. Used only if the board shows votes with names. */
export function TopicVoters({ voters }: { voters: readonly Id[] }): ReactNode {
  const names = useBoard(
    ({ index }) => voters.map((id) => index.people.get(id)?.name ?? tIn('in a list of voters', 'someone who left')),
    haveSameItems,
  )
  if (names.length === 0) return null
  const first = names.slice(0, maxVoterNames).map(bidiIsolate).join(', ')
  const rest = names.length - maxVoterNames
  if (rest <= 0) return <p className="fact text-muted wrap-anywhere">{t('Votes from {names}', { names: first })}</p>
  return (
    <details className="fold">
      <summary>{t('Votes from {names} and {count} more', { names: first, count: rest })}</summary>
      <p className="fact text-muted wrap-anywhere">{names.map(bidiIsolate).join(', ')}</p>
    </details>
  )
}
