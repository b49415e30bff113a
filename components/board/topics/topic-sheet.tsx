'use client'

import { Check, Play } from 'lucide'
import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { mayStartTopic } from '#components/board/parts/actions.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { HideItem } from '#components/board/parts/hide-item.tsx'
import { ActionItem, CommandItem } from '#components/board/parts/menu-items.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { TimeboxFacts } from '#components/board/stage/timebox-facts.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import { cx } from '#components/ui/cx.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { Id } from '#domains/board/model/state'
import type { TopicView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t, tIn } from '#lib/translation/t'
import { TopicByline } from './card.tsx'
import { CarriedOverTopicOrigin } from './carried-over-topic-origin.tsx'
import { EditAndRemoveItems, EditTitleItem } from './edit-and-remove-items.tsx'
import { MergedTopics } from './merged-topics.tsx'
import { ModeratorTopicItems } from './moderator-topic-items.tsx'
import { IntroduceTopicItem } from './topic-introducer.tsx'
import { topicsLeftToDiscussOf } from './topics-left-to-discuss.ts'
import { TopicVoters } from './votes.tsx'

/** The heading of a topic's dialog, which says where the topic stands. */
export function topicSheetTitleOf({ view, index }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  if (topic?.status === 'discussing') return t('Discussing now')
  if (topic?.status === 'discussed') return t('Discussed')
  if (topic?.status === 'parked') return t('Parked')

  const position = topicsLeftToDiscussOf(view).findIndex(({ id }) => id === topicId) + 1
  if (view.phase !== 'discussing' || position === 0 || topic?.elsewhere) return t('Topic')
  return position === 1 ? t('Up next') : t('Number {position} in line', { position })
}

/** A topic in full, with all that the viewer can do with it. */
export function TopicSheet({ topicId }: { topicId: Id }): ReactNode {
  const topic = useBoard(({ index }) => index.topics.get(topicId))
  const { store } = useBoardLive()
  // The sheet shows why a vote in it was refused, but no older refusal.
  useEffect(() => store.clearRefusal(boardPlace), [store])
  if (!topic) return <p>{t('This is no longer on the board.')}</p>

  const { title, details, merged, hidden, carried, voters, guestVotes } = topic
  return (
    <>
      <StickyNote seed={colorSeedOf(topic)} className="sheet-note">
        <h3 dir={directionOf(title)} className={cx('topic-title', hidden && 'hidden-words')}>
          {title}
        </h3>
        <TopicDetailsText details={details} />
        {merged ? (
          <MergedTopics merged={merged} more={(other) => <TopicDetailsText details={other.details} />} />
        ) : null}
        {hidden ? <HiddenByModeratorNotice id={topicId} /> : null}
        <div className="topic-meta">
          <TopicByline topic={topic} />
          {topic.status === 'open' ? <VoteButton topicId={topicId} title={title} /> : null}
        </div>
      </StickyNote>

      <div className="sheet-facts fact text-muted">
        {carried ? <CarriedOverTopicOrigin topic={topic} carried={carried} /> : null}
        {voters ? <TopicVoters voters={voters} /> : null}
        {guestVotes ? (
          <p>{t('{count, plural, one {# vote by a guest} other {# votes by guests}}', { count: guestVotes })}</p>
        ) : null}
        <TimeboxFacts topic={topic} />
        <RefusalMessage place={boardPlace} />
      </div>

      <div className="menu-items">
        <TopicItems topic={topic} />
      </div>
    </>
  )
}

function TopicItems({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, hidden } = topic
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  const isCurrent = useBoard(({ view }) => view.current?.topicId === topicId)
  const mayStart = useBoard(mayStartTopic) && status === 'open' && !hidden
  const moderator = useBoard(isModerator)
  const rests = useBoard((state) => state.rests)
  const hide = <HideItem what="topic" target={topic} title={title} />
  if (isClosed) return hide
  if (rests) return <EditAndRemoveItems topic={topic} />

  return (
    <>
      {mayStart ? (
        <CommandItem
          icon={Play}
          command={{ type: 'start-topic', topicId }}
          aria-label={t('Start discussing {title}', { title })}
        >
          {tIn('verb', 'Start')}
        </CommandItem>
      ) : null}
      {isCurrent ? (
        <ActionItem action="finish" icon={Check}>
          {t('Finish topic')}
        </ActionItem>
      ) : null}
      <IntroduceTopicItem topic={topic} />
      {moderator ? <ModeratorTopicItems topic={topic} /> : null}
      <EditTitleItem topic={topic} />
      {hide}
      <EditAndRemoveItems topic={topic} />
    </>
  )
}
