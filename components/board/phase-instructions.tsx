'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { PhaseAndTime } from '#components/board/stage/event-time-status.tsx'
import { t } from '#lib/translation/t'
import type { BoardEvent } from './board-header.tsx'

/** What to do now. Empty for moderators (the phase bar advises them) and visitors (they see the join form). */
function participantInstructionsOf({ view, me }: BoardState): string {
  if (!me || me.removed || me.moderator) return ''
  if (view.phase === 'voting')
    return t('Give your {count, plural, one {# vote} other {# votes}} to what you most want to talk about.', {
      count: view.settings.votesEach,
    })
  return view.voting
    ? t('Propose a topic, and vote early if you like: you can move your votes as more topics arrive.')
    : t('Propose what you’d like to talk about, and we’ll vote once the moderator starts voting.')
}

/** Says what to do while proposing and voting. On phones it also shows the phase, to save space in the header. */
export function PhaseInstructions({ event }: { event: BoardEvent }): ReactNode {
  const choosing = useBoard(({ view }) => (view.phase === 'collecting' || view.phase === 'voting') && !view.cancelled)
  const advice = useBoard(participantInstructionsOf)
  if (!choosing) return null
  return (
    <div className="guide">
      <PhaseAndTime event={event} />
      {advice ? <p className="guide-advice needs-script">{advice}</p> : null}
    </div>
  )
}
