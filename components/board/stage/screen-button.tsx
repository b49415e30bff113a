'use client'

import type { ReactNode } from 'react'
import { Button } from '#components/ui/button.tsx'
import { turnSignal } from '../live/signals.ts'
import { useSignal } from '../live/use-signal.ts'

/** Offers a phone to keep its screen on during the discussion, so that its owner sees each thumb vote. */
export function ScreenButton(): ReactNode {
  const on = useSignal('screen')
  if (on === null) return null
  return (
    <Button size="small" variant="quiet" className="screen-button" onClick={() => void turnSignal('screen', !on)}>
      {on ? 'Let screen sleep' : 'Keep screen on'}
    </Button>
  )
}
