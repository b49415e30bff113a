'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { t } from '#lib/translation/t'
import { Button } from './button.tsx'
import { hasShareSheet, type ShareOutcome, shareLink } from './share-link.ts'
import { useHydrated } from './use-hydrated.ts'

/** How long the button says “Copied” before its label returns. */
const copiedLabelMs = 3_000

/** `path` must be public. The page's own address is never shared, since it may be a personal link. */
type Props = { path: string; title: string }

/** “Share”, or “Copy link” without a share sheet. Where neither works, as over plain http, it shows the link. */
export function ShareButton({ path, title }: Props): ReactNode {
  const label = useHydrated() && !hasShareSheet() ? t('Copy link') : t('Share')
  const [outcome, setOutcome] = useState<ShareOutcome | null>(null)
  const url = () => new URL(path, location.origin).href

  useEffect(() => {
    if (outcome !== 'copied') return

    const timer = setTimeout(() => setOutcome(null), copiedLabelMs)
    return () => clearTimeout(timer)
  }, [outcome])

  return (
    <>
      <Button
        variant="quiet"
        size="small"
        className="noscript:hidden"
        onClick={() => void shareLink({ title, url: url() }).then(setOutcome)}
      >
        {outcome === 'copied' ? t('Copied') : label}
      </Button>
      <span aria-live="polite" className={outcome === 'refused' ? 'fact basis-full wrap-anywhere' : 'sr-only'}>
        {outcome === 'copied' ? t('Link copied.') : null}
        {outcome === 'refused' ? `${t('Your browser didn’t allow that. Copy it from here:')} ${url()}` : null}
      </span>
    </>
  )
}
