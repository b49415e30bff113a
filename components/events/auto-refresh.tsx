'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { refreshWhileOnline } from '#components/ui/refresh-while-online.ts'
import { t } from '#lib/translation/t'

/** Refreshes the page every 15 seconds, and shows a link that does so at once. */
export function AutoRefresh({ href, isOutsider }: { href: string; isOutsider: boolean }): ReactNode {
  const router = useRouter()
  useEffect(() => refreshWhileOnline(() => router.refresh(), { intervalMs: 15_000, isOutsider }), [router, isOutsider])

  return <CheckAgainLink href={href} />
}

/** Loads the page again, also without JavaScript. */
export function CheckAgainLink({ href }: { href: string }): ReactNode {
  return (
    <ButtonLink href={href} variant="secondary" wide plain>
      {t('Check again')}
    </ButtonLink>
  )
}
