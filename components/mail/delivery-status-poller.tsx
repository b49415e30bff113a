'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

const pollIntervalMs = 1_500
const maxPolls = 60

/** Refreshes the page while emails are being sent. Also shows a reload link, for when it can't or no longer polls. */
export function DeliveryStatusPoller({ href }: { href: string }): ReactNode {
  const router = useRouter()
  useEffect(() => {
    let polls = 0
    const timer = setInterval(() => {
      polls += 1
      if (polls >= maxPolls) clearInterval(timer)
      router.refresh()
    }, pollIntervalMs)
    return () => clearInterval(timer)
  }, [router])
  return (
    <p className="mt-5">
      <ButtonLink href={href} variant="secondary" size="small" plain>
        {t('Check again')}
      </ButtonLink>
    </p>
  )
}
