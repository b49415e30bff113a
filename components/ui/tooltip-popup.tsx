'use client'

import { Tooltip } from '@base-ui/react/tooltip'
import { type ReactNode, useEffect } from 'react'

type Props = { anchor: HTMLElement | null; onClose: () => void }

/** A tooltip next to `anchor`, hidden while that is null. Escape closes it. Loaded on demand. */
export default function TooltipPopup({ anchor, onClose }: Props): ReactNode {
  useEffect(() => {
    if (!anchor) return
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') onClose()
    }
    document.addEventListener('keydown', closeOnEscape)
    return () => document.removeEventListener('keydown', closeOnEscape)
  }, [anchor, onClose])
  return (
    <Tooltip.Root open={anchor !== null}>
      {/* Render inside the anchor's landmark, so that screen readers find the tooltip. */}
      <Tooltip.Portal container={anchor?.closest<HTMLElement>('header, main, footer') ?? undefined}>
        <Tooltip.Positioner anchor={anchor} sideOffset={8} className="popup-place">
          <Tooltip.Popup className="tip">{anchor?.dataset.tip}</Tooltip.Popup>
        </Tooltip.Positioner>
      </Tooltip.Portal>
    </Tooltip.Root>
  )
}
