'use client'

import { createContext, type ReactNode, use, useEffect, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { openFailedRefusal } from '#components/board/parts/lazy-module-hook.ts'
import { t } from '#lib/translation/t'
import type { PopOut } from './pop-out.tsx'

const size = { width: 380, height: 480 }

type PictureInPicture = { requestWindow(options: typeof size): Promise<Window> }

/** A window that stays on top where the browser has Document Picture-in-Picture, else a plain one. Null if blocked. */
async function openSmallWindow(): Promise<Window | null> {
  const { documentPictureInPicture } = window as { documentPictureInPicture?: PictureInPicture }
  const openPlain = () => window.open('', '_blank', `popup,width=${size.width},height=${size.height}`)
  return documentPictureInPicture ? documentPictureInPicture.requestWindow(size).catch(openPlain) : openPlain()
}

const PopOutContext = createContext({ isOpen: false, toggle: (): void => undefined })

export const usePopOut = () => use(PopOutContext)

/**
 * Opens and closes the pop-out window. This tab renders the window's content and keeps all state, so nothing is lost
 * when the browser closes the window, for example because the video call opens a floating window too.
 */
export function PopOutProvider({ children }: { children: ReactNode }): ReactNode {
  const { store } = useBoardLive()
  const [shown, show] = useState<{ target: Window; Content: typeof PopOut } | null>(null)

  useEffect(() => {
    if (!shown) return
    const { target } = shown
    const close = () => target.close()
    const forget = () => show(null)
    target.addEventListener('pagehide', forget)
    window.addEventListener('pagehide', close)
    return () => {
      target.removeEventListener('pagehide', forget)
      window.removeEventListener('pagehide', close)
      close()
    }
  }, [shown])

  async function open(): Promise<void> {
    store.clearRefusal(boardPlace)
    // Open the window without waiting for its code, because browsers allow new windows only right after a click.
    const [target, code] = await Promise.all([openSmallWindow(), import('./pop-out.tsx').catch(() => null)])
    if (target && code) return target.closed ? undefined : show({ target, Content: code.PopOut })
    target?.close()
    store.refuse(
      boardPlace,
      target
        ? openFailedRefusal()
        : { code: 'pop-up-blocked', message: t('Your browser blocked the window. Allow pop-ups for this site.') },
    )
  }

  return (
    <PopOutContext value={{ isOpen: shown !== null, toggle: () => (shown ? show(null) : void open()) }}>
      {children}
      {shown ? <shown.Content target={shown.target} /> : null}
    </PopOutContext>
  )
}
