'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { refreshWhileOnline } from '#components/ui/refresh-while-online.ts'
import { t } from '#lib/translation/t'

/** Refreshes the page while emails are being sent. Also shows a reload link, for when it can't or no longer polls. */
export function DeliveryStatusPoller({ href }: { href: string }): ReactNode {
  const router = useRouter()
  useEffect(() => refreshWhileOnline(() => router.refresh(), { intervalMs: 1_500, maxTimes: 60 }), [router])

  return (
    <p className="mt-5">
      <ButtonLink href={href} variant="secondary" size="small" plain>
        {t('Check again')}
      </ButtonLink>
    </p>
  )
}
