'use client'

import type { ReactNode } from 'react'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

type Props = { actId: Id; text: string; variant: 'secondary' | 'quiet' }

/** Undoes the moderator log entry that `text` describes. The caller must render `<RefusalMessage place="undo" />`. */
export function UndoButton({ actId, text, variant }: Props): ReactNode {
  return (
    <CommandButton
      size="small"
      variant={variant}
      data-key="undo"
      place="undo"
      command={{ type: 'undo', actId }}
      aria-label={`${t('Undo')}: ${text}`}
    >
      {t('Undo')}
    </CommandButton>
  )
}
