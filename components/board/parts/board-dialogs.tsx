'use client'

import { type ReactNode, useCallback, useEffect, useId, useRef, useState } from 'react'
import type { BoardDialog } from '#components/board/dialogs/dialog.tsx'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { contentId } from '#components/layout/skip-link.tsx'
import { type DialogRequest, LiveRegionHostContext, OpenDialogContext } from './dialog-context.ts'
import { openFailedRefusal } from './lazy-module-hook.ts'

const loadDialogs = () => import('#components/board/dialogs/dialog.tsx')

/**
 * Provides `useDialog` and renders the open dialog. A new one replaces it, except the dialog that asks a visitor to
 * join: that opens on top, so that a form below keeps its text.
 */
export function BoardDialogs({ children }: { children: ReactNode }): ReactNode {
  const { run, wouldAccept, endJoinPrompt } = useBoardLive()
  const main = useDialogSlot()
  const joining = useDialogSlot(endJoinPrompt)
  usePreloadedDialogs()

  const waitsForJoin = useBoard((state) => state.joinFor !== null)
  useEffect(() => {
    if (waitsForJoin) joining.open({ kind: 'join' })
  }, [waitsForJoin, joining.open])

  const open = useCallback(
    (dialog: DialogRequest) => {
      const asked = dialog.kind === 'confirm' ? dialog.choices[0]?.command : undefined
      // If the command would be refused, run it at once to show the reason, instead of asking for confirmation.
      if (asked && !wouldAccept(asked)) void run(asked, boardPlace)
      else main.open(dialog)
    },
    [run, wouldAccept, main.open],
  )

  return (
    <OpenDialogContext value={open}>
      <LiveRegionHostContext value={joining.liveRegionHost ?? main.liveRegionHost}>{children}</LiveRegionHostContext>
      {main.element}
      {joining.element}
    </OpenDialogContext>
  )
}

/** Shows one dialog at a time, and returns the focus afterward. `onGone` must be stable. */
function useDialogSlot(onGone?: () => void) {
  const { store } = useBoardLive()
  const [shown, show] = useState<{ dialog: DialogRequest; key: number; Dialog: typeof BoardDialog } | null>(null)
  const [liveRegionHost, setLiveRegionHost] = useState<Element | null>(null)
  const opener = useRef<Element | null>(null)
  const latestKey = useRef(0)
  // Two slots stand side by side.
  const slotId = useId()

  const open = useCallback(
    (dialog: DialogRequest) => {
      // If a dialog opens another one, keep the element that opened the first, so that the focus returns to it.
      const from = document.activeElement
      if (!from?.closest('dialog')) opener.current = from

      const key = ++latestKey.current
      loadDialogs().then(
        (loaded) => show({ dialog, key, Dialog: loaded.BoardDialog }),
        () => {
          store.refuse(boardPlace, openFailedRefusal())
          onGone?.()
        },
      )
    },
    [store, onGone],
  )

  function handleClose(): void {
    // A menu's `close` event comes after its item has opened the next dialog.
    if (shown?.key !== latestKey.current) return

    show(null)
    onGone?.()
    returnFocusTo(opener.current)
  }

  const element = shown && (
    <shown.Dialog
      key={slotId + shown.key}
      dialog={shown.dialog}
      onClose={handleClose}
      liveRegionRef={setLiveRegionHost}
    />
  )
  return { open, element, liveRegionHost }
}

/** Does nothing if the browser or the user has put the focus somewhere already. */
function returnFocusTo(opener: Element | null): void {
  const focused = document.activeElement
  if (focused && focused !== document.body && !focused.closest('dialog:not([open])')) return

  const target = opener?.isConnected ? opener : document.getElementById(contentId)
  if (target instanceof HTMLElement) target.focus({ preventScroll: true })
}

/** During the meeting, menus must open at once, and without a connection. Before it, they load on first use. */
function usePreloadedDialogs(): void {
  const isNeeded = useBoard((state) => state.underway && state.connectionState === 'live')
  useEffect(() => {
    if (isNeeded) loadDialogs().catch(() => undefined)
  }, [isNeeded])
}
