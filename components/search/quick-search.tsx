'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { isSearchShortcut } from './search-shortcut.ts'

type Dialog = typeof import('./search-dialog.tsx')['SearchDialog']

/** Opens the search dialog on Ctrl+K, on every page. The dialog's code is loaded when the shortcut is first used. */
export function QuickSearch(): ReactNode {
  const [Dialog, setDialog] = useState<Dialog | null>(null)
  const [open, setOpen] = useState(false)
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!isSearchShortcut(event, navigator.platform)) return
      event.preventDefault()
      // If loading the dialog fails, the next key press retries.
      import('./search-dialog.tsx').then(
        ({ SearchDialog }) => {
          setDialog(() => SearchDialog)
          setOpen(true)
        },
        () => undefined,
      )
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [])
  return open && Dialog ? <Dialog onClose={() => setOpen(false)} /> : null
}
