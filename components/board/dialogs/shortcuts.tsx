'use client'

import { type ReactNode, useEffect } from 'react'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { handleShortcut } from './handle-shortcut.ts'

/** Listens for the board's keyboard shortcuts. Renders the button that lists them, except on touch-only devices. */
export function BoardShortcuts(): ReactNode {
  const openDialog = useDialog()
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => handleShortcut(event, () => openDialog({ kind: 'keys' }))
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [openDialog])
  return (
    <p className="board-keys needs-script">
      <Button size="small" variant="quiet" data-key="keys" onClick={() => openDialog({ kind: 'keys' })}>
        {t('Shortcuts')} <kbd>?</kbd>
      </Button>
    </p>
  )
}
