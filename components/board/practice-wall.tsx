'use client'

// The wall of the practice board. This module and its styles are loaded on demand.

import type { ReactNode } from 'react'
import type { BoardServer } from '#components/board/live/board-api-client.ts'
import { BoardProvider } from '#components/board/live/board-provider.tsx'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import { Wall, type WallEvent } from '#components/board/wall/projector-screen.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import './wall/screen.css'

type Props = { first: InitialBoardState; serve(): BoardServer; event: WallEvent; onBack(): void }

export function PracticeWall({ first, serve, event, onBack }: Props): ReactNode {
  const back = (
    <Button size="small" autoFocus onClick={onBack}>
      {t('Back to the board')}
    </Button>
  )
  return (
    <BoardProvider first={first} serve={serve}>
      <Wall event={event} address={null} action={back} />
    </BoardProvider>
  )
}
