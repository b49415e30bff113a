'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'

const everyMs = 15_000

/**
 * Loads a page again once its time has come, and until it changes. Without JavaScript, by a link.
 * @param wait - how long until then, in ms: the device's clock may be wrong
 */
export function LookAgain({ href, wait }: { href: string; wait: number }): ReactNode {
  const router = useRouter()
  useEffect(() => {
    const due = performance.now() + wait
    const timer = setInterval(() => {
      if (performance.now() >= due) router.refresh()
    }, everyMs)
    return () => clearInterval(timer)
  }, [router, wait])
  return (
    <ButtonLink href={href} variant="secondary" wide plain>
      Check again
    </ButtonLink>
  )
}
