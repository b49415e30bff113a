'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import { copiedLabelMs, copyLink, notCopiedText } from '#components/ui/share-link.ts'
import { linkWithCode } from '#lib/text/room-link'
import { t } from '#lib/translation/t'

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
    const isCopied = (await copyLink(link)) === 'copied'

    setOutcome({ link, copied: isCopied })
    store.announce(isCopied ? t('Link copied.') : notCopiedText())
  }

  return (
    <>
      <Button onClick={() => void copy()}>{copied ? t('Copied') : t('Copy link')}</Button>
      {copied === false ? <span className="fact basis-full">{`${notCopiedText()} ${link}`}</span> : null}
    </>
  )
}
