'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { isSecondClick, useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

/** How many people are done voting, of those who are here. People who were done and have left still count. */
export function votingProgressOf({ view, present }: Pick<BoardState, 'view' | 'present'>): {
  done: number
  people: number
} {
  return { done: view.done, people: Math.max(present, view.done, 1) }
}

/** The "I'm done" toggle during voting. Casting the last vote also turns it on. */
export function DoneVotingButton(): ReactNode {
  const { run } = useBoardLive()
  const offered = useBoard(({ view, me }) => view.phase === 'voting' && view.voting && me !== null && !me.removed)
  const done = useBoard((state) => state.me?.done === true)
  const busy = useIsCommandPending('done')
  if (!offered) return null
  return (
    <>
      <Button
        size="small"
        variant="secondary"
        className="done-button needs-script"
        data-key="done"
        aria-pressed={done}
        aria-busy={busy}
        onClick={(event) => {
          if (!isSecondClick(event)) void run({ type: 'set-done', done: !done }, 'done')
        }}
      >
        <i aria-hidden="true" />
        {t('I’m done')}
        <BusyDots on={busy} />
      </Button>
      <RefusalMessage place="done" />
    </>
  )
}
