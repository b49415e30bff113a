'use client'

import { lazy, type ReactNode, Suspense, type SyntheticEvent, useState } from 'react'

// The tooltip's code is loaded when the first tooltip is shown.
const TipPopup = lazy(() => import('./tooltip-popup.tsx'))

const closestWithTooltip = (target: EventTarget): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>('[data-tip]') : null

/** Shows the `data-tip` of a hovered or focused element as a tooltip, for buttons that have only an icon. */
export function TooltipArea({ children }: { children: ReactNode }): ReactNode {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const [wanted, setWanted] = useState(false)
  const show = ({ target }: SyntheticEvent): void => {
    const element = closestWithTooltip(target)
    setAnchor(element)
    if (element) setWanted(true)
  }
  const hide = (): void => setAnchor(null)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: this only observes events of the buttons inside
    // biome-ignore lint/a11y/useKeyWithClickEvents: the click only hides a tooltip, and so does Escape
    <div
      className="inline-flex"
      onPointerOver={(event) => event.pointerType !== 'touch' && show(event)}
      onPointerLeave={hide}
      onFocus={(event) => event.target.matches(':focus-visible') && show(event)}
      onBlur={hide}
      onClick={hide}
    >
      {children}
      {wanted ? (
        <Suspense>
          <TipPopup anchor={anchor} onClose={hide} />
        </Suspense>
      ) : null}
    </div>
  )
}
