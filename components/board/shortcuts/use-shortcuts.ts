'use client'

import { useEffect } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { createShortcutHandler } from './handle-shortcut.ts'

/** Listens for the board's keyboard shortcuts: on the board's page, or in the pop-out window if that is given. */
export function useShortcuts(popOut?: Window): void {
  const live = useBoardLive()
  const openDialog = useDialog()

  useEffect(() => {
    const page = popOut?.document ?? document
    const { handleKeyDown, trackField } = createShortcutHandler(page, popOut ? { live } : { live, openDialog })

    const listening = new AbortController()
    const { signal } = listening
    page.addEventListener('keydown', handleKeyDown, { signal })
    page.addEventListener('focusin', trackField, { signal })
    page.addEventListener('pointerdown', trackField, { signal })
    return () => listening.abort()
  }, [popOut, live, openDialog])
}
