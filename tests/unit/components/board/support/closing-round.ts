import { createElement, type ReactNode } from 'react'
import { ClosingRound, useMayWriteTakeaway } from '#components/board/closing/closing-round.tsx'
import { usePile } from '#components/board/closing/use-pile.ts'

/** The closing round with the viewer's pile, and without the summary beside it. */
export function Round(): ReactNode {
  const mayWrite = useMayWriteTakeaway()
  return createElement(ClosingRound, { offersFollowUp: true, mayWrite, pile: usePile(mayWrite) })
}
