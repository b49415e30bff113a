'use client'

import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { wasClosedBeforeEvent } from '#components/board/live/closed-board.ts'
import { phaseNames } from '#components/board/live/labels-and-formatting.ts'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import { t } from '#lib/translation/t'

/** The board's phase in a word or two. A closed board is in its closing round for as long as it takes takeaways. */
export function usePhaseName(): string {
  const { pageTime } = useBoardLive()
  return useBoard((state) => {
    if (state.view.cancelled) return t('Canceled')

    const isClosingRound = isClosingRoundOpen(state.view, pageTime) && !wasClosedBeforeEvent(state)
    return isClosingRound ? t('Closing round') : phaseNames()[state.view.phase]
  })
}
