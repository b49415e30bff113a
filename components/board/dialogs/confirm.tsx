'use client'

import type { ReactNode } from 'react'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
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

export function Confirmation({ text, choices, variant = 'danger', close, children }: Props): ReactNode {
  return (
    <>
      <p>{text}</p>
      {children}
      <div className="flex flex-wrap gap-3">
        {choices.map(({ yes, command }) => (
          <CommandButton key={yes} variant={variant} command={command} onClick={close}>
            {yes}
          </CommandButton>
        ))}
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </>
  )
}
