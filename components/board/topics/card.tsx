'use client'

import { type ComponentType, type MouseEvent, memo, type ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { capitalizeFirst, plainDetailsOf } from '#components/board/parts/labels-and-formatting.ts'
import { MoreButton } from '#components/board/parts/more-button.tsx'
import { PersonAvatar } from '#components/board/parts/person-name.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import { cx } from '#components/ui/cx.ts'
import { colorSeedOf, paleColorStyle } from '#components/ui/pale-color.ts'
import type { Id } from '#domains/board/model/state'
import { isUndiscussedTopic } from '#domains/board/rules/after-meeting'
import type { TopicView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { MergedTopics } from './merged-topics.tsx'
import { topicFactsOf } from './topic-facts.ts'
import { TopicVotes } from './votes.tsx'

const voteFields = new Set(['votes', 'guestVotes', 'voters'])

/** `TopicVotes` shows the votes, so that a vote doesn't render its card again. */
function isSameExceptVotes(a: TopicView | undefined, b: TopicView | undefined): boolean {
  if (a === b || !a || !b) return a === b

  const keys = Object.keys({ ...a, ...b }) as (keyof TopicView)[]
  return keys.every((key) => voteFields.has(key) || a[key] === b[key])
}

/** Shows a topic's notes on its card. Only the lists of the discussion and the closed board load that code. */
export type TopicNotes = ComponentType<{ topic: TopicView }>

type Props = { topicId: Id; isRow?: boolean; Notes?: TopicNotes | undefined }

/** A topic's title, details and author. It is a sticky note while the topic is open, unless its list has rows. */
export const TopicCard = memo(function TopicCard({ topicId, isRow = false, Notes }: Props): ReactNode {
  const topic = useBoard((state) => state.index.topics.get(topicId), isSameExceptVotes)
  const openOnPress = useOpenTopicOnPress(topicId)
  if (!topic) return null

  const { title, details, status, merged, hidden } = topic
  const isSticky = status === 'open' && !isRow
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the card's ⋯ button does the same
    <li
      data-topic={topicId}
      data-theme={isSticky ? 'light' : undefined}
      className={cx('topic', isSticky ? 'sticky-note' : 'topic-plain')}
      style={paleColorStyle(colorSeedOf(topic))}
      onClick={openOnPress}
    >
      <div className="topic-text">
        <h3
          dir={directionOf(title)}
          id={`topic-${topicId}`}
          tabIndex={-1}
          className={cx('topic-title', hidden && 'hidden-words')}
        >
          {title}
        </h3>
        {details ? (
          <p dir={directionOf(details)} className="topic-details">
            {plainDetailsOf(details)}
          </p>
        ) : null}
        {merged ? <MergedTopics merged={merged} /> : null}
        {hidden ? <HiddenByModeratorNotice id={topicId} /> : null}
      </div>
      <div className="topic-meta">
        {isRow && !topic.pending ? <RowVotes topicId={topicId} /> : <TopicByline topic={topic} />}
        <TopicMoreButton topic={topic} />
        {isUndiscussedTopic(topic) ? <VoteButton topicId={topicId} title={title} /> : null}
      </div>
      {Notes ? <Notes topic={topic} /> : null}
    </li>
  )
})

/** A small sticky note before a row's title, with the number of votes on it. */
function RowVotes({ topicId }: { topicId: Id }): ReactNode {
  return (
    <div className="row-votes">
      <TopicVotes topicId={topicId} />
    </div>
  )
}

/** A topic's votes, author and other small print. */
export function TopicByline({ topic }: { topic: TopicView }): ReactNode {
  const facts = useBoard((state) => topicFactsOf(state, topic.id))
  return (
    <div className="topic-byline">
      <TopicVotes topicId={topic.id} hasDots />
      {topic.authorId && !topic.anonymous ? <PersonAvatar id={topic.authorId} /> : null}
      <p>{capitalizeFirst(facts)}</p>
    </div>
  )
}

export function TopicMoreButton({ topic: { id, title } }: { topic: TopicView }): ReactNode {
  return <MoreButton label={t('More for {title}', { title })} dialog={{ kind: 'topic', topicId: id }} />
}

/** A click handler that opens the topic, unless the click was on a control or ended a selection of text. */
export function useOpenTopicOnPress(topicId: Id): (event: MouseEvent) => void {
  const openDialog = useDialog()
  return ({ nativeEvent, currentTarget }) => {
    // The path still has a control whose icon the click has just replaced.
    const path = nativeEvent.composedPath()
    const isOnControl = path
      .slice(0, path.indexOf(currentTarget))
      .some((node) => (node as Element).matches(cardControls))
    if (!isOnControl && !getSelection()?.toString()) openDialog({ kind: 'topic', topicId })
  }
}

// Not translated: a CSS selector.
const cardControls = 'a, button, details, .lines, .vote-box'
