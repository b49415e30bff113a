'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { isWaiting } from '#components/board/parts/waiting-commands.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

type Props = {
  text: string
  choices: { yes: string; command: CommandDraft }[]
  variant?: 'danger' | 'primary'
  close: () => void
  /** Shown between the text and the buttons. */
  children?: ReactNode
}

/** Stays open until the answer to its command, also if that was sent from an earlier opening. */
export function Confirmation({ text, choices, variant = 'danger', close, children }: Props): ReactNode {
  const sent = useBoard((state) => choices.findLast(({ command }) => isWaiting(state, command))?.yes)
  const waits = sent !== undefined
  const [openedWaiting] = useState(waits)
  useEffect(() => {
    if (openedWaiting && !waits) close()
  }, [openedWaiting, waits, close])

  return (
    <>
      <p>{text}</p>
      {children}
      <div className="answers flex flex-wrap gap-3">
        {choices.map(({ yes, command }) => (
          <CommandButton
            key={yes}
            variant={variant}
            command={command}
            aria-disabled={waits && yes !== sent}
            onDone={close}
          >
            {yes}
          </CommandButton>
        ))}
        <Button variant="secondary" onClick={close}>
          {waits ? t('Close') : t('Cancel')}
        </Button>
      </div>
    </>
  )
}
