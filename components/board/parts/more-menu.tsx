'use client'

import { Ellipsis } from 'lucide'
import { type MouseEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

type Props = {
  label: string
  /** Shows the word "More" beside the dots. */
  labeled?: boolean
  children: ReactNode
}

/** A dropdown menu. It avoids native popovers, which need iOS 17, and iOS 18.3 to close on an outside tap. */
export function MoreMenu({ label, labeled, children }: Props): ReactNode {
  const menu = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const [open, setOpen] = useState(false)
  // `side` is null until the menu is first opened. No items render before that, as a board may have hundreds of menus.
  const [side, setSide] = useState<'above' | 'below' | null>(null)

  useEffect(() => {
    if (!open) return
    const closeIfOutside = ({ target }: Event): void => {
      if (!(target instanceof Node && menu.current?.contains(target))) setOpen(false)
    }
    const cancel = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape') return
      setOpen(false)
      button.current?.focus()
    }
    const listening = new AbortController()
    const { signal } = listening
    document.addEventListener('pointerdown', closeIfOutside, { signal })
    document.addEventListener('focusin', closeIfOutside, { signal })
    document.addEventListener('keydown', cancel, { signal })
    return () => listening.abort()
  }, [open])

  const toggle = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    setSide(currentTarget.getBoundingClientRect().bottom < innerHeight / 2 ? 'below' : 'above')
    setOpen(!open)
  }
  // Closes the menu before the action runs, so that a dialog opened by the action returns the focus to the button.
  const closeOnAction = ({ target }: MouseEvent<HTMLElement>): void => {
    if (!(target instanceof Element && target.closest('button, a'))) return
    setOpen(false)
    button.current?.focus()
  }
  return (
    <div ref={menu} className="more needs-script">
      <button ref={button} type="button" aria-label={label} aria-expanded={open} onClick={toggle}>
        <Icon of={Ellipsis} size={20} />
        {labeled ? <span>{t('More')}</span> : null}
      </button>
      {side ? (
        <div
          className={`popup more-acts ${side}`}
          hidden={!open}
          // Safari doesn't focus a pressed button. Without `tabIndex`, the focus would leave the menu and so close it.
          tabIndex={-1}
          onClickCapture={closeOnAction}
        >
          {children}
        </div>
      ) : null}
    </div>
  )
}
