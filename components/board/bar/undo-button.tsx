'use client'

import type { ReactNode } from 'react'
import { CommandButton, type CommandButtonProps } from '#components/board/parts/command-button.tsx'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'

type Props = { actId: Id; text: string } & Omit<CommandButtonProps, 'command'>

/** Undoes the moderator log entry that `text` describes. */
export function UndoButton({ actId, text, children, ...rest }: Props): ReactNode {
  return (
    <CommandButton command={{ type: 'undo', actId }} aria-label={`${t('Undo')}: ${text}`} {...rest}>
      {children ?? t('Undo')}
    </CommandButton>
  )
}
