'use client'

// A moderator's buttons on topics and notes. This module is loaded on demand by `useModeratorControls`.

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { linePlace, topicPlace } from '#components/board/live/places.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { HideButton } from '#components/board/parts/hide-button.tsx'
import { MoreMenu } from '#components/board/parts/more-menu.tsx'
import { Button } from '#components/ui/button.tsx'
import type { LineView, TopicView } from '#lib/board/view/view'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { OwnTopicButtons, RemoveTopicButton } from './own-topic-buttons.tsx'
import type { Move } from './reorder-topics.ts'
import { TopicDragHandle } from './topic-drag-handle.tsx'
import { useMoveTopic } from './use-move-topic.ts'

const moves = perLanguage((): { move: Move; words: string; name: (title: string) => string }[] => [
  { move: 'top', words: t('Move to top'), name: (title) => t('Move {title} to top', { title }) },
  { move: 'up', words: t('Move up'), name: (title) => t('Move {title} up', { title }) },
  { move: 'down', words: t('Move down'), name: (title) => t('Move {title} down', { title }) },
])

/** A moderator's drag handle and menu on a topic's card. The menu also has Edit and Withdraw for their own topics. */
export function TopicMenu({ topic }: { topic: TopicView }): ReactNode {
  return (
    <>
      {topic.status === 'open' ? <TopicDragHandle topicId={topic.id} title={topic.title} /> : null}
      <MoreMenu label={t('More for {title}', { title: topic.title })}>
        <TopicMenuItems topic={topic} />
      </MoreMenu>
    </>
  )
}

function TopicMenuItems({ topic }: { topic: TopicView }): ReactNode {
  const { id, title, status, guestVotes } = topic
  const waits = status === 'open' || status === 'parked'
  const withdraws = useBoard(({ me }) => waits && me?.topics.includes(id) === true)
  const closed = useBoard((state) => state.view.stage === 'closed')
  const place = topicPlace(id)
  return (
    <>
      {guestVotes ? (
        <p className="fact text-muted px-3.5 py-1">
          {t('{count, plural, one {# vote by a guest} other {# votes by guests}}', { count: guestVotes })}
        </p>
      ) : null}
      {closed ? null : <OwnTopicButtons topic={topic} />}
      {status === 'open' && !closed ? <OpenTopicMenuItems topic={topic} /> : null}
      <HideButton what="topic" targetId={id} hidden={topic.hidden === true} name={title} place={place} />
      {withdraws || closed ? null : <RemoveTopicButton topic={topic} mine={false} />}
    </>
  )
}

export function CurrentTopicMenu({ topic: { id, title, hidden } }: { topic: TopicView }): ReactNode {
  return (
    <MoreMenu label={t('More for {title}', { title })}>
      <HideButton what="topic" targetId={id} hidden={hidden === true} name={title} place="board" />
    </MoreMenu>
  )
}

export function NoteMenu({ line: { id, text, hidden }, children }: { line: LineView; children: ReactNode }): ReactNode {
  return (
    <MoreMenu label={t('More for {title}', { title: text })}>
      <HideButton what="line" targetId={id} hidden={hidden === true} name={text} place={linePlace(id)} />
      {children}
    </MoreMenu>
  )
}

function OpenTopicMenuItems({ topic: { id: topicId, title } }: { topic: TopicView }): ReactNode {
  const move = useMoveTopic(topicId, title)
  const several = useBoard(({ view }) => view.topics.filter(({ status }) => status === 'open').length > 1)
  const openDialog = useDialog()
  return (
    <>
      {several
        ? moves().map(({ move: to, words, name }) => (
            <Button key={words} size="small" variant="secondary" aria-label={name(title)} onClick={() => move(to)}>
              {words}
            </Button>
          ))
        : null}
      <CommandButton
        size="small"
        variant="secondary"
        place={topicPlace(topicId)}
        command={{ type: 'park-topic', topicId }}
        aria-label={t('Park {title}', { title })}
      >
        {tIn('verb', 'Park')}
      </CommandButton>
      {several ? (
        <Button
          size="small"
          variant="secondary"
          aria-label={t('Merge {title} with another topic', { title })}
          onClick={() => openDialog({ kind: 'merge', topicId })}
        >
          {t('Merge…')}
        </Button>
      ) : null}
    </>
  )
}

export function UnparkButton({ topic: { id: topicId, title } }: { topic: TopicView }): ReactNode {
  return (
    <CommandButton
      size="small"
      variant="secondary"
      className="needs-script"
      place={topicPlace(topicId)}
      command={{ type: 'unpark-topic', topicId }}
      aria-label={t('Put {title} back among the topics', { title })}
    >
      {t('Back to the list')}
    </CommandButton>
  )
}
