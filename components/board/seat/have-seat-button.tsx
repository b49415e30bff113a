'use client'

import type { ComponentProps, ReactNode } from 'react'
import { Button } from '#components/ui/button.tsx'
import { useHydrated } from '#components/ui/use-hydrated.ts'
import { t } from '#lib/translation/t'

/** Leads to the sign-in sheet. A scanned QR code opens the main browser, while the seat may be in the mail app's. */
export function HaveSeatButton(props: Pick<ComponentProps<typeof Button>, 'size' | 'variant' | 'onClick'>): ReactNode {
  return (
    <Button variant="quiet" className="have-seat needs-script" disabled={!useHydrated()} {...props}>
      {t('I have a seat')}
    </Button>
  )
}
