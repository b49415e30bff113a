import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { FocusedSummary } from '#components/ui/focused-summary.tsx'
import { t } from '#lib/translation/t'

/** Text to copy into a post on Bluesky or Mastodon. It needs no picture, since both show a preview of its link. */
export function ShortPost({ text, open }: { text: string; open: boolean }): ReactNode {
  return (
    <details className="fold mt-4" open={open}>
      <FocusedSummary id="short-post" isAskedFor={open}>
        {t('Post it on Bluesky or Mastodon')}
      </FocusedSummary>
      <div className="max-w-[46rem]">
        <CopyableTextBox label={t('Text of the short post')} text={text} />
      </div>
    </details>
  )
}
