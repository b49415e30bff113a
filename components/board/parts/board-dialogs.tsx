'use client'

import { type ReactNode, useCallback, useRef, useState } from 'react'
import type { BoardDialog } from '#components/board/dialogs/dialog.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { contentId } from '#components/layout/skip-link.tsx'
import { type DialogKind, LiveRegionHostContext, OpenDialogContext } from './dialog-context.ts'
import { openFailedRefusal } from './lazy-module-hook.ts'

/** Provides `useDialog` and renders the open dialog, one at a time. The dialog code is loaded on first use. */
export function BoardDialogs({ children }: { children: ReactNode }): ReactNode {
  const { store, run, wouldAccept: wouldAcceptCommand } = useBoardLive()
  const [shown, show] = useState<{ dialog: DialogKind; Dialog: typeof BoardDialog } | null>(null)
  const [liveRegionHost, setLiveRegionHost] = useState<Element | null>(null)
  const opener = useRef<Element | null>(null)
  const open = useCallback(
    (dialog: DialogKind) => {
      const asked = dialog.kind === 'confirm' ? dialog.choices[0]?.command : undefined
      // If the command would be refused, run it at once to show the reason, instead of asking for confirmation.
      if (dialog.kind === 'confirm' && asked && !wouldAcceptCommand(asked)) {
        void run(asked, dialog.askedAt ?? dialog.place)
        return
      }
      // If a dialog opens another one, keep the element that opened the first, so that the focus returns to it.
      const from = document.activeElement
      if (!from?.closest('dialog')) opener.current = from
      import('#components/board/dialogs/dialog.tsx').then(
        (loaded) => show({ dialog, Dialog: loaded.BoardDialog }),
        () => store.refuse('board', openFailedRefusal()),
      )
    },
    [store, run, wouldAcceptCommand],
  )
  const close = (): void => {
    show(null)
    const at = document.activeElement
    if (at && at !== document.body && !at.closest('dialog')) return
    const back = opener.current?.isConnected ? opener.current : document.getElementById(contentId)
    if (back instanceof HTMLElement) back.focus()
  }
  return (
    <OpenDialogContext value={open}>
      <LiveRegionHostContext value={liveRegionHost}>{children}</LiveRegionHostContext>
      {shown ? (
        <shown.Dialog
          key={JSON.stringify(shown.dialog)}
          dialog={shown.dialog}
          onClose={close}
          liveRegionRef={setLiveRegionHost}
        />
      ) : null}
    </OpenDialogContext>
  )
}
