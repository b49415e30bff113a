'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'

const everyMs = 1_500
const most = 60

/**
 * Refreshes the page while an email is being delivered. Its link is for browsers without JavaScript, and for after
 * polling stops.
 */
export function DeliveryStatusPoller({ href }: { href: string }): ReactNode {
  const router = useRouter()
  useEffect(() => {
    let looks = 0
    const timer = setInterval(() => {
      looks += 1
      if (looks >= most) clearInterval(timer)
      router.refresh()
    }, everyMs)
    return () => clearInterval(timer)
  }, [router])
  return (
    <p className="mt-5">
      <ButtonLink href={href} variant="secondary" size="small" plain>
        Check again
      </ButtonLink>
    </p>
  )
}
