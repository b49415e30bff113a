'use client'

import { memo, type ReactNode, useState } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { DetailsText } from '#components/board/parts/details-text.tsx'
import { HiddenNote } from '#components/board/parts/hidden.tsx'
import { Said } from '#components/board/parts/said.tsx'
import { TopicActs, TopicMenu } from '#components/board/topics/acts.tsx'
import { introOf } from '#components/board/topics/intro.tsx'
import { TopicMerged } from '#components/board/topics/merged.tsx'
import { MoveHandle } from '#components/board/topics/move-handle.tsx'
import { TopicNotes } from '#components/board/topics/notes.tsx'
import { TopicOrigin } from '#components/board/topics/origin.tsx'
import { TopicVoters, TopicVotes } from '#components/board/topics/votes.tsx'
import { Card } from '#components/ui/card.tsx'
import { type Id, type Phase, votingHasEnded } from '#lib/board/model/state'
import type { TopicView } from '#lib/board/view/view'
import { counted } from '#lib/wording'
import type { BoardState } from '../live/store.ts'
import { apart, clockText, gistOf, sentence } from '../live/words.ts'

/** The author, if this viewer may know: "by Ana (guest)", "by you", "anonymous", or an empty string. */
export function authorOf({ index, me }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  const how = topic?.carried?.own === false ? 'brought up by' : 'by'
  if (me?.topics.includes(topicId)) return topic?.anonymous ? 'by you, anonymously' : `${how} you`
  if (topic?.anonymous) return 'anonymous'
  const author = index.people.get(topic?.authorId ?? '')
  return author ? `${how} ${apart(author.name)}${author.guest ? ' (guest)' : ''}` : ''
}

/** One topic of a list. Renders only when its own data changes, so that a vote costs one card. */
export const TopicCard = memo(function TopicCard({ topicId }: { topicId: Id }): ReactNode {
  const topic = useBoard((state) => state.index.topics.get(topicId))
  const author = useBoard((state) => authorOf(state, topicId))
  const intro = useBoard((state) => introOf(state, topicId))
  const phase = useBoard((state) => state.view.phase)
  if (!topic) return null
  const { title, carried, merged, voters, hidden } = topic
  const facts = factsOf(topic, { author, intro }, phase)
  return (
    <Card as="li" size="small" className="topic">
      <div className="topic-head">
        <h3 dir="auto" id={`topic-${topicId}`} tabIndex={-1} className={titleClass(topic)}>
          {title}
        </h3>
        <TopicVotes topicId={topicId} />
        {topic.status === 'open' ? <MoveHandle topicId={topicId} title={title} /> : null}
        <TopicMenu topic={topic} />
      </div>
      {facts ? (
        <p dir="auto" className="fact text-muted wrap-anywhere">
          {facts}
        </p>
      ) : null}
      {carried ? <TopicOrigin topic={topic} carried={carried} /> : null}
      {merged ? <TopicMerged intoId={topicId} merged={merged} /> : null}
      {voters ? <TopicVoters voters={voters} /> : null}
      {hidden ? <HiddenNote id={topicId} /> : null}
      <TopicDetails details={topic.details} />
      <div className="topic-foot">
        <TopicActs topic={topic} />
        {phase === 'discussing' || phase === 'closed' ? (
          <TopicNotes topicId={topicId} title={topic.title} open={topic.status === 'open'} />
        ) : null}
      </div>
      <Said place={`topic ${topicId}`} />
    </Card>
  )
})

/** The small facts of a card in one line. Breaks only between facts. */
function factsOf(topic: TopicView, { author, intro }: { author: string; intro: string }, phase: Phase): string {
  const { status, spentMs, continued, interest, paperVotes, guestVotes, dropped, pending } = topic
  const facts = [
    status === 'discussed' && clockText(spentMs),
    status === 'discussed' && continued > 0 && `extended ${times(continued)}`,
    author,
    intro,
    dropped && 'dropped',
    !votingHasEnded(phase) && interest && counted(interest, 'earlier vote'),
    paperVotes && `${paperVotes} on paper`,
    guestVotes && `${counted(guestVotes, 'vote')} by ${guestVotes === 1 ? 'a guest' : 'guests'}`,
    pending && 'saving',
  ]
  const shown = facts.map((fact) => fact && (fact === author || fact === intro ? fact : unbroken(fact))).filter(Boolean)
  return sentence(shown.join(' · '))
}

const titleClass = ({ hidden }: TopicView) => (hidden ? 'topic-title hidden-words' : 'topic-title')

const unbroken = (fact: string) => fact.replaceAll(' ', '\u00a0')

function times(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : counted(count, 'time')
}

/** Short details in full; of long ones the beginning, which unfolds. */
function TopicDetails({ details }: { details: string }): ReactNode {
  const [unfolded, unfold] = useState(false)
  const gist = gistOf(details)
  if (gist === null) return <DetailsText details={details} />
  return (
    <details className="fold topic-gist" onToggle={(event) => unfold(event.currentTarget.open)}>
      <summary>
        <span className="gist">
          {gist} <b>More</b>
        </span>
        <b className="less">Show less</b>
      </summary>
      <DetailsText details={details} folded={!unfolded} />
    </details>
  )
}
