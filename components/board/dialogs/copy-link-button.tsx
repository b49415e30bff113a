'use client'

import { type ReactNode, useState } from 'react'
import { Button } from '#components/ui/button.tsx'

/** The board's link with its admission code. The code goes into the fragment, which browsers don't send to servers. */
export function linkWithCode(address: string, code: string | undefined): string {
  return code ? `${address}#${code}` : address
}

type Props = { address: string; code: string | undefined; variant: 'secondary' | 'quiet'; children: string }

/** Copies the board's link. Where the browser can't, such as over plain http, it shows the link instead. */
export function CopyLinkButton({ address, code, variant, children }: Props): ReactNode {
  const link = linkWithCode(address, code)
  const [outcome, setOutcome] = useState<{ link: string; copied: boolean } | null>(null)
  const copied = outcome?.link === link ? outcome.copied : null

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(link)
      setOutcome({ link, copied: true })
    } catch {
      setOutcome({ link, copied: false })
    }
  }

  return (
    <div>
      <Button size="small" variant={variant} onClick={() => void copy()}>
        {copied ? 'Copied' : children}
      </Button>{' '}
      <span role="status" className={copied === false ? 'fact wrap-anywhere' : 'sr-only'}>
        {copied === null ? '' : copied ? 'Link copied.' : `Your browser didn’t allow that. Copy it from here: ${link}`}
      </span>
    </div>
  )
}
