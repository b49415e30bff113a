'use client'

import { Ellipsis } from 'lucide'
import { type MouseEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { Icon } from '#components/ui/icon.tsx'

/**
 * The “More” button of a card or note, with its actions. `name` says what they are about. Not a native popover: iOS has
 * those since 17, and closes them on a tap outside since 18.3.
 */
export function More({ name, children }: { name: string; children: ReactNode }): ReactNode {
  const menu = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const [open, setOpen] = useState(false)
  // Null until first used, and the actions are not rendered before: a board may have hundreds of these.
  const [side, setSide] = useState<'above' | 'below' | null>(null)

  useEffect(() => {
    if (!open) return
    const leave = ({ target }: Event): void => {
      if (!(target instanceof Node && menu.current?.contains(target))) setOpen(false)
    }
    const cancel = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape') return
      setOpen(false)
      button.current?.focus()
    }
    const listening = new AbortController()
    const { signal } = listening
    document.addEventListener('pointerdown', leave, { signal })
    document.addEventListener('focusin', leave, { signal })
    document.addEventListener('keydown', cancel, { signal })
    return () => listening.abort()
  }, [open])

  const toggle = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    setSide(currentTarget.getBoundingClientRect().bottom < innerHeight / 2 ? 'below' : 'above')
    setOpen(!open)
  }
  // Before the action runs, so that the focus comes back to the button from a dialog.
  const closeOnAct = ({ target }: MouseEvent<HTMLElement>): void => {
    if (!(target instanceof Element && target.closest('button, a'))) return
    setOpen(false)
    button.current?.focus()
  }
  return (
    <div ref={menu} className="more needs-script">
      <button ref={button} type="button" aria-label={`More for ${name}`} aria-expanded={open} onClick={toggle}>
        <Icon of={Ellipsis} size={20} />
      </button>
      {side ? (
        <div
          className={`popup more-acts ${side}`}
          hidden={!open}
          // Safari doesn't focus a pressed button. The focus would go to the page around it, and close the menu.
          tabIndex={-1}
          onClickCapture={closeOnAct}
        >
          {children}
        </div>
      ) : null}
    </div>
  )
}
