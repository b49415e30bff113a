'use client'

import type { ComponentProps, ReactNode } from 'react'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { useHydrated } from '#components/ui/use-hydrated.ts'

type Props = Pick<ComponentProps<typeof Button>, 'variant' | 'aria-disabled' | 'children'> & { busy: boolean }

/** The submit button of a board form. Disabled until hydration, as a native submit would reload and lose the text. */
export function SendButton({ busy, children, ...look }: Props): ReactNode {
  const hydrated = useHydrated()
  return (
    <Button type="submit" aria-busy={busy} disabled={!hydrated} {...look}>
      {children}
      <BusyDots on={busy} />
    </Button>
  )
}
