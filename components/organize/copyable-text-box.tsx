'use client'

import { type ReactNode, useRef, useState } from 'react'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { useBrowserValue } from '#components/ui/use-browser-value.ts'
import { t } from '#lib/translation/t'

/** A `short` text is one line, with Copy beside it. `children` are further buttons, after Copy. */
type Props = { label: string; button?: string; text: string; short?: boolean; children?: ReactNode }

/** A read-only box that selects its text on focus. Has a Copy button if the browser offers the clipboard API. */
export function CopyableTextBox({
  label,
  text,
  short = false,
  button = short ? t('Copy') : t('Copy to clipboard'),
  children,
}: Props): ReactNode {
  const box = useRef<HTMLTextAreaElement>(null)
  const [copied, setCopied] = useState<boolean | null>(null)
  const hasClipboard = useBrowserValue(() => Boolean(navigator.clipboard), false)
  const copy = async () => {
    box.current?.select()
    setCopied(
      await navigator.clipboard.writeText(text).then(
        () => true,
        () => false,
      ),
    )
  }

  return (
    <div className="mt-3 flex flex-wrap items-center gap-2">
      <textarea
        ref={box}
        readOnly
        aria-label={label}
        value={text}
        rows={short ? 1 : 3}
        onFocus={(event) => event.currentTarget.select()}
        // Use larger text on touch screens, because iPhones zoom in on a field with text below 16 px.
        className={cx('input fact pointer-coarse:text-body', short && 'input-one-line')}
      />
      {hasClipboard ? (
        <Button variant="secondary" size="small" onClick={copy}>
          {button}
        </Button>
      ) : null}
      {children}
      {hasClipboard ? (
        <span role="status" className="text-fine text-muted empty:absolute">
          {copied === null ? null : outcomeText(copied)}
        </span>
      ) : null}
    </div>
  )
}

function outcomeText(isCopied: boolean): string {
  return isCopied ? t('Copied') : t('Your browser blocked that. The text is selected, so you can copy it yourself.')
}
