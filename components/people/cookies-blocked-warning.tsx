'use client'

import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { useBrowserValue } from '#components/ui/use-browser-value.ts'
import { t } from '#lib/translation/t'

/** A warning for browsers that block cookies, since signing in needs them. */
export function CookiesBlockedWarning(): ReactNode {
  const blocked = useBrowserValue(() => !navigator.cookieEnabled, false)
  if (!blocked) return null
  return (
    <Notice tone="warning" title={t('Your browser blocks cookies.')} className="mb-6">
      {t(
        'Signing in needs them. Allow cookies for this site, then reload the page. You can read everything without signing in.',
      )}
    </Notice>
  )
}
