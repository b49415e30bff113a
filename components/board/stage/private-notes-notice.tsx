'use client'

import { type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import { meetingHasEnded } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

/** Shown instead of private notes to someone who has not taken part. "Join the discussion" reveals the notes. */
export function PrivateNotesNotice(): ReactNode {
  const { takePart, clock } = useBoardLive()
  const name = useBoard(({ me }) => (me && !me.removed ? me.name : null))
  const isOn = useBoard(({ meeting }) => meeting && !meetingHasEnded(meeting, clock.now()))
  const [error, setError] = useState('')

  async function join(as: string): Promise<void> {
    const outcome = await takePart(as)
    setError(outcome.ok ? '' : outcome.refusal.message)
  }

  return (
    <div className="grid justify-items-start gap-3">
      <p className="text-muted">{t('These notes are only for people who take part in the event.')}</p>
      {name && isOn ? (
        <Button size="small" data-key="line" onClick={() => void join(name)}>
          {t('Join the discussion')}
        </Button>
      ) : null}
      {error ? (
        <p role="alert" className="refusal">
          {error}
        </p>
      ) : null}
    </div>
  )
}
