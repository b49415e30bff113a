'use client'

import type { ComponentProps, ReactNode } from 'react'
import { AtWork } from '#components/ui/at-work.tsx'
import { Button } from '#components/ui/button.tsx'
import { useHydrated } from '../../ui/use-hydrated.ts'

type Props = Pick<ComponentProps<typeof Button>, 'variant' | 'children'> & { busy: boolean }

/** Submits a form of the board. Disabled until the scripts run, because the form would reload the page and lose its text. */
export function SendButton({ busy, children, ...look }: Props): ReactNode {
  const hydrated = useHydrated()
  return (
    <Button type="submit" aria-busy={busy} disabled={!hydrated} {...look}>
      {children}
      <AtWork on={busy} />
    </Button>
  )
}
