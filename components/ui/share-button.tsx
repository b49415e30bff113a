'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { t } from '#lib/translation/t'
import { Button } from './button.tsx'
import { copiedLabelMs, hasShareSheet, notCopiedText, type ShareOutcome, shareLink } from './share-link.ts'
import { useHydrated } from './use-hydrated.ts'

type Props = {
  /** Must be public. The page's own address is never shared, since it may be a personal link. */
  path: string
  title: string
  /** For a page with a live region of its own, which then speaks the outcome. */
  announce?: (text: string) => void
}

/** “Share”, or “Copy link” without a share sheet. Where neither works, as over plain http, it shows the link. */
export function ShareButton({ path, title, announce }: Props): ReactNode {
  const label = useHydrated() && !hasShareSheet() ? t('Copy link') : t('Share')
  const [outcome, setOutcome] = useState<ShareOutcome | null>(null)
  const url = () => new URL(path, location.origin).href

  useEffect(() => {
    if (outcome !== 'copied') return

    const timer = setTimeout(() => setOutcome(null), copiedLabelMs)
    return () => clearTimeout(timer)
  }, [outcome])

  async function share(): Promise<void> {
    const result = await shareLink({ title, url: url() })

    setOutcome(result)
    if (result !== 'sheet') announce?.(outcomeText(result, url()))
  }

  return (
    <>
      <Button variant="quiet" size="small" className="noscript:hidden" onClick={() => void share()}>
        {outcome === 'copied' ? t('Copied') : label}
      </Button>
      <span
        aria-live={announce ? undefined : 'polite'}
        className={outcome === 'refused' ? 'fact basis-full wrap-anywhere' : 'sr-only'}
      >
        {outcome && outcome !== 'sheet' ? outcomeText(outcome, url()) : null}
      </span>
    </>
  )
}

function outcomeText(outcome: 'copied' | 'refused', url: string): string {
  return outcome === 'copied' ? t('Link copied.') : `${notCopiedText()} ${url}`
}
