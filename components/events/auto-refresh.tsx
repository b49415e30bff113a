'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

const refreshIntervalMs = 15_000

/**
 * Refreshes the page every 15 seconds once `wait` has passed. Also renders a reload link, which works without
 * JavaScript.
 * @param wait - a delay in ms rather than a time, since the device's clock may be wrong
 */
export function AutoRefresh({ href, wait }: { href: string; wait: number }): ReactNode {
  const router = useRouter()
  useEffect(() => {
    const due = performance.now() + wait
    const timer = setInterval(() => {
      if (performance.now() >= due) router.refresh()
    }, refreshIntervalMs)
    return () => clearInterval(timer)
  }, [router, wait])
  return (
    <ButtonLink href={href} variant="secondary" wide plain>
      {t('Check again')}
    </ButtonLink>
  )
}
