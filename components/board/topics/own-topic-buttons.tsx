'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { topicPlace } from '#components/board/live/places.ts'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { Button } from '#components/ui/button.tsx'
import type { TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

/** The Edit and Withdraw buttons for the viewer's own topic, shown until the topic is discussed. */
export function OwnTopicButtons({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, hidden } = topic
  const mine = useBoard(({ me }) => me?.topics.includes(topicId) === true)
  const openDialog = useDialog()
  if (!mine || (status !== 'open' && status !== 'parked')) return null
  return (
    <>
      {hidden ? null : (
        <Button
          size="small"
          variant="quiet"
          className="needs-script"
          aria-label={t('Edit {title}', { title })}
          onClick={() => openDialog({ kind: 'edit', topicId })}
        >
          {t('Edit')}
        </Button>
      )}
      <RemoveTopicButton topic={topic} mine />
    </>
  )
}

type Props = { topic: TopicView; mine: boolean }

export function RemoveTopicButton({ topic: { id: topicId, title }, mine }: Props): ReactNode {
  const openDialog = useDialog()
  const word = mine ? t('Withdraw') : t('Remove')
  return (
    <Button
      size="small"
      variant={mine ? 'quiet' : 'danger'}
      className="needs-script"
      aria-label={mine ? t('Withdraw {title}', { title }) : t('Remove {title}', { title })}
      onClick={() =>
        openDialog({
          kind: 'confirm',
          title: mine ? t('Withdraw your topic?') : t('Remove this topic?'),
          text: t('“{title}” comes off the board. Everyone who voted for it gets their vote back.', {
            title: bidiIsolate(title),
          }),
          choices: [{ yes: word, command: { type: mine ? 'withdraw-topic' : 'remove-topic', topicId } }],
          place: topicPlace(topicId),
        })
      }
    >
      {word}
    </Button>
  )
}
