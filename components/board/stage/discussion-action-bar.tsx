'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { useDiscussionControls } from '#components/board/parts/on-demand-controls.ts'
import type { Current } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { WriteOrSendNoteButton } from './current-topic-notes.tsx'
import { ownParticipantId, RaiseHandButton } from './raise-hand-button.tsx'
import { ThumbVoteBar } from './thumb-vote-bar.tsx'

/** The button bar during a topic. New buttons appear above its bottom row, so that no one taps them by accident. */
export function DiscussionActionBar({ current }: { current: Current }): ReactNode {
  const joined = useBoard((state) => ownParticipantId(state) !== null)
  const runs = useBoard(mayRunDiscussion)
  const controls = useDiscussionControls()
  if (!joined && !runs) return null
  return (
    <div className="hand-bar needs-script">
      <SpeakingQueuePosition announces />
      <ThumbVoteBar />
      {controls ? <controls.MainDiscussionButtons current={current} /> : null}
      {runs ? null : (
        <div className="bar-row">
          <RaiseHandButton topicId={current.topicId} variant="secondary" />
          <WriteOrSendNoteButton />
        </div>
      )}
    </div>
  )
}

export function SpeakingQueuePosition({ announces = false }: { announces?: boolean }): ReactNode {
  const hand = useBoard((state) => state.index.people.get(ownParticipantId(state) ?? '')?.hand ?? 0)
  const speaks = useBoard((state) => state.view.speakerId !== null && state.view.speakerId === ownParticipantId(state))
  useSpeakingTurnAnnouncements(announces ? hand : 0, announces && speaks)
  if (hand > 0) return <p className="turn">{queuePositionText(hand)}</p>
  return speaks ? <p className="turn yours">{t('Your turn to speak')}</p> : null
}

function queuePositionText(hand: number): string {
  return hand === 1
    ? t('You’re next')
    : t('{count, plural, one {# person} other {# people}} ahead of you', { count: hand - 1 })
}

/** Tells screen readers when the viewer's position in the speaking queue changes. Silent on page load. */
function useSpeakingTurnAnnouncements(hand: number, speaks: boolean): void {
  const { store } = useBoardLive()
  const last = useRef({ hand, speaks })
  useEffect(() => {
    const before = last.current
    last.current = { hand, speaks }
    if (speaks && !before.speaks) store.announce(t('It’s your turn to speak.'))
    else if (hand === 1 && before.hand !== 1) store.announce(t('Your hand is up. You’re next.'))
    else if (hand > 1 && before.hand === 0)
      store.announce(
        t('Your hand is up. {count, plural, one {# person} other {# people}} ahead of you.', { count: hand - 1 }),
      )
  }, [hand, speaks, store])
}
