'use client'

import { wasClosedBeforeEvent } from '#components/board/closing/closed-board.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { phaseNames } from '#components/board/parts/labels-and-formatting.ts'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import { t } from '#lib/translation/t'

/** The board's phase in a word or two. A closed board is in its closing round for as long as it takes takeaways. */
export function usePhaseName(): string {
  const { pageTime } = useBoardLive()
  return useBoard((state) => {
    if (state.view.cancelled) return t('Canceled')
    if (state.rests) return t('Past event')

    const isClosingRound = isClosingRoundOpen(state.view, pageTime) && !wasClosedBeforeEvent(state)
    return isClosingRound ? t('Closing round') : phaseNames()[state.view.phase]
  })
}
