'use client'

import { Pencil, Trash2 } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { DialogRequest } from '#components/board/parts/dialog-context.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { DialogItem } from '#components/board/parts/menu-items.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { isStartedTopic, isUndiscussedTopic } from '#domains/board/rules/after-meeting'
import { isKeptForNotes } from '#domains/board/rules/going-back'
import type { TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'

/** Edit and Withdraw for the viewer's own topic until it is discussed, and else Remove for a moderator. */
export function EditAndRemoveItems({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, hidden } = topic
  const isOwn = useBoard(({ me }) => me?.topics.includes(topicId) === true) && isUndiscussedTopic(topic)
  const withdraws = useBoard(({ view, me }) => isOwn && !isKeptForNotes(view, topicId, me?.id))
  const moderator = useBoard(isModerator)
  const rests = useBoard((state) => state.rests)
  if (status === 'discussing' || (!isOwn && !moderator)) return null

  const word = withdraws ? t('Withdraw') : t('Remove')
  const question: DialogRequest = {
    kind: 'confirm',
    title: withdraws ? t('Withdraw your topic?') : t('Remove this topic?'),
    text: t('“{title}” comes off the board. Everyone who voted for it gets their vote back.', {
      title: bidiIsolate(title),
    }),
    choices: [{ yes: word, command: { type: withdraws ? 'withdraw-topic' : 'remove-topic', topicId } }],
  }
  return (
    <>
      {isOwn && !hidden && !rests ? (
        <DialogItem icon={Pencil} aria-label={t('Edit {title}', { title })} dialog={{ kind: 'edit', topicId }}>
          {t('Edit')}
        </DialogItem>
      ) : null}
      {withdraws || moderator ? (
        <DialogItem
          icon={Trash2}
          aria-label={withdraws ? t('Withdraw {title}', { title }) : t('Remove {title}', { title })}
          dialog={question}
        >
          {word}…
        </DialogItem>
      ) : null}
    </>
  )
}

/** For moderators. The author has Edit instead, until the topic has started. */
export function EditTitleItem({ topic }: { topic: TopicView }): ReactNode {
  const mayEdit = useBoard((state) =>
    state.me?.topics.includes(topic.id) ? isStartedTopic(topic) : isModerator(state),
  )
  if (!mayEdit || topic.hidden) return null

  return (
    <DialogItem icon={Pencil} dialog={{ kind: 'edit-title', topicId: topic.id }}>
      {t('Edit title')}
    </DialogItem>
  )
}
