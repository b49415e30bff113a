'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { linkWithCode } from '#components/board/live/labels-and-formatting.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

const notCopiedText = () => t('Your browser didn’t allow that. Copy it from here:')

/** How long the button says “Copied” before its label returns. */
const copiedLabelMs = 3_000

type Props = { address: string; code: string | undefined }

/** Copies the board's link. Where the browser can't, such as over plain http, it shows the link instead. */
export function CopyLinkButton({ address, code }: Props): ReactNode {
  const { store } = useBoardLive()
  const link = linkWithCode(address, code)
  const [outcome, setOutcome] = useState<{ link: string; copied: boolean } | null>(null)
  const copied = outcome?.link === link ? outcome.copied : null
  useEffect(() => {
    if (!outcome?.copied) return
    const timer = setTimeout(() => setOutcome(null), copiedLabelMs)
    return () => clearTimeout(timer)
  }, [outcome])

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(link)
      setOutcome({ link, copied: true })
      store.announce(t('Link copied.'))
    } catch {
      setOutcome({ link, copied: false })
      store.announce(notCopiedText())
    }
  }

  return (
    <>
      <Button onClick={() => void copy()}>{copied ? t('Copied') : t('Copy link')}</Button>
      {copied === false ? <span className="fact basis-full">{`${notCopiedText()} ${link}`}</span> : null}
    </>
  )
}
