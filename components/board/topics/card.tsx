'use client'

import { memo, type ReactNode, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import {
  bidiIsolate,
  capitalizeFirst,
  detailsExcerptOf,
  formatMinutesSeconds,
} from '#components/board/live/labels-and-formatting.ts'
import { topicPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { useModeratorControls } from '#components/board/parts/on-demand-controls.ts'
import { PersonAvatar } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { Card } from '#components/ui/card.tsx'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { type Id, type Phase, votingHasEnded } from '#lib/board/model/state'
import type { TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { CarriedOverTopicOrigin } from './carried-over-topic-origin.tsx'
import { CollapsibleTopicNotes } from './collapsible-topic-notes.tsx'
import { MergedTopics } from './merged-topics.tsx'
import { OwnTopicButtons } from './own-topic-buttons.tsx'
import { TopicButtons } from './topic-buttons.tsx'
import { IntroduceTopicButton, introducerTextOf } from './topic-introducer.tsx'
import { TopicVoters, TopicVotes } from './votes.tsx'

/** A topic's byline: "by Ana", "by you" or "anonymous". Empty if this viewer may not see the author. */
export function bylineOf({ index, me }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  const isBroughtUp = topic?.carried?.own === false
  const mine = me?.topics.includes(topicId)
  if (topic?.anonymous) return mine ? t('by you, anonymously') : t('anonymous')
  if (mine) return isBroughtUp ? t('brought up by you') : t('by you')
  const author = index.people.get(topic?.authorId ?? '')
  if (!author) return ''
  const name = bidiIsolate(author.name)
  return isBroughtUp ? t('brought up by {name}', { name }) : t('by {name}', { name })
}

export function AuthorAvatar({ topic }: { topic: TopicView }): ReactNode {
  return topic.anonymous ? null : <PersonAvatar id={topic.authorId} />
}

/** A topic's card, drawn as a sticky note while it is open. Memoized, so that a vote re-renders only one card. */
export const TopicCard = memo(function TopicCard({ topicId }: { topicId: Id }): ReactNode {
  const topic = useBoard((state) => state.index.topics.get(topicId))
  const author = useBoard((state) => bylineOf(state, topicId))
  const intro = useBoard((state) => introducerTextOf(state, topicId))
  const phase = useBoard((state) => state.view.phase)
  const closed = useBoard((state) => state.view.stage === 'closed')
  const mine = useBoard(({ me }) => me?.topics.includes(topicId) === true)
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const moderation = useModeratorControls()
  if (!topic) return null
  const { title, status, carried, merged, voters, hidden } = topic
  const facts = topicCardMetadataText(topic, { author, intro }, phase)
  const content = (
    <>
      <div className="topic-head">
        <h3 dir={directionOf(title)} id={`topic-${topicId}`} tabIndex={-1} className={titleClass(topic)}>
          {title}
        </h3>
        <div className="topic-meta">
          <TopicVotes topicId={topicId} />
          <AuthorAvatar topic={topic} />
          {facts ? (
            <p dir="auto" className="text-muted wrap-anywhere">
              {facts}
            </p>
          ) : null}
          {closed ? null : <IntroduceTopicButton topic={topic} />}
          {moderation ? <moderation.TopicMenu topic={topic} /> : null}
        </div>
        <TopicButtons topic={topic} />
      </div>
      {carried ? <CarriedOverTopicOrigin topic={topic} carried={carried} /> : null}
      {merged ? <MergedTopics intoId={topicId} merged={merged} /> : null}
      {voters ? <TopicVoters voters={voters} /> : null}
      {hidden ? <HiddenByModeratorNotice id={topicId} /> : null}
      <TopicDetails details={topic.details} brief={phase === 'discussing'} />
      <div className="topic-foot">
        {moderation && status === 'parked' && !closed ? <moderation.UnparkButton topic={topic} /> : null}
        {mine && !moderator && !closed ? <OwnTopicButtons topic={topic} /> : null}
        {phase === 'discussing' || phase === 'closed' ? (
          <CollapsibleTopicNotes topicId={topicId} title={title} open={status === 'open'} />
        ) : null}
      </div>
      <RefusalMessage place={topicPlace(topicId)} />
    </>
  )
  return status === 'open' ? (
    <StickyNote as="li" seed={topicId} className={mine ? 'topic mine' : 'topic'}>
      {content}
    </StickyNote>
  ) : (
    <Card as="li" size="small" className="topic">
      {content}
    </Card>
  )
})

/** The metadata line of a card, such as table, time spent and author. Non-breaking spaces keep short items together. */
function topicCardMetadataText(
  topic: TopicView,
  { author, intro }: { author: string; intro: string },
  phase: Phase,
): string {
  const { status, spentMs, continued, interest, paperVotes, dropped, pending } = topic
  const table = topic.table ?? topic.elsewhere
  const facts = [
    table && t('table {table}', { table }),
    status === 'discussed' && formatMinutesSeconds(spentMs),
    status === 'discussed' && continued > 0 && extendedText(continued),
    author,
    intro,
    dropped && t('dropped'),
    !votingHasEnded(phase) &&
      interest &&
      t('{count, plural, one {# earlier vote} other {# earlier votes}}', { count: interest }),
    paperVotes && t('{count} on paper', { count: paperVotes }),
    pending && t('saving'),
  ]
  const shown = facts
    .map((fact) => fact && (fact === author || fact === intro ? fact : withNonBreakingSpaces(fact)))
    .filter(Boolean)
  return capitalizeFirst(shown.join(' · '))
}

const titleClass = ({ hidden }: TopicView) => (hidden ? 'topic-title hidden-words' : 'topic-title')

const withNonBreakingSpaces = (fact: string) => fact.replaceAll(' ', '\u00a0')

function extendedText(count: number): string {
  return count === 2
    ? t('extended twice')
    : t('{count, plural, one {extended once} other {extended # times}}', { count })
}

/** Shows a topic's details in full if they are short, else as an expandable excerpt. `brief` limits it to one line. */
function TopicDetails({ details, brief }: { details: string; brief: boolean }): ReactNode {
  const [unfolded, unfold] = useState(false)
  const excerpt = detailsExcerptOf(details, brief ? 36 : 100)
  if (excerpt === null) return <TopicDetailsText details={details} />
  return (
    <details className="fold topic-gist" onToggle={(event) => unfold(event.currentTarget.open)}>
      <summary>
        <span className="gist">
          {excerpt} <b>{t('More')}</b>
        </span>
        <b className="less">{t('Show less')}</b>
      </summary>
      <TopicDetailsText details={details} folded={!unfolded} />
    </details>
  )
}
