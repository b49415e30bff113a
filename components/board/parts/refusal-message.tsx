'use client'

import { TriangleAlert } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { Icon } from '#components/ui/icon.tsx'

/** Shows why the last command from the UI element with the key `place` was refused. `LiveRegion` announces the text. */
export function RefusalMessage({ place }: { place: string }): ReactNode {
  const refusal = useBoard((state) => state.refusals[place])
  return refusal ? <RefusalText>{refusal.message}</RefusalText> : null
}

export function RefusalText({ id, children }: { id?: string; children: string }): ReactNode {
  return (
    <p id={id} className="refusal">
      <Icon of={TriangleAlert} />
      <span>{children}</span>
    </p>
  )
}
