import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import type { DiffBlock } from '#domains/site/rules-text-versions'
import { tLater } from '#lib/translation/t'

const blockStyles = {
  same: { Tag: 'span', sign: '', spokenPrefix: null, className: 'text-muted' },
  removed: { Tag: 'del', sign: '−', spokenPrefix: tLater('Removed:'), className: 'bg-no-soft' },
  added: { Tag: 'ins', sign: '+', spokenPrefix: tLater('Added:'), className: 'bg-yes-soft' },
  gap: { Tag: 'span', sign: '⋮', spokenPrefix: null, className: 'text-muted' },
} as const

export function TextDiff({ changes }: { changes: readonly DiffBlock[] }): ReactNode {
  return (
    <div className="overflow-hidden rounded-field border border-line bg-surface font-mono text-[0.875rem] leading-normal">
      {changes.map(({ kind, pieces }, at) => {
        const { Tag, sign, spokenPrefix, className } = blockStyles[kind]
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list is replaced as a whole
          <p key={at} className={cx('grid grid-cols-[1.25rem_minmax(0,1fr)] px-3 py-1', className)}>
            <span aria-hidden="true" className="select-none">
              {sign}
            </span>
            <Tag dir="auto" className="whitespace-pre-wrap no-underline wrap-anywhere">
              <span className="sr-only select-none">{spokenPrefix ? `${spokenPrefix()} ` : ''}</span>
              {pieces.map(({ text, marked }, index) =>
                marked ? (
                  // biome-ignore lint/suspicious/noArrayIndexKey: the list is replaced as a whole
                  <b key={index} className={kind === 'removed' ? 'line-through' : 'underline'}>
                    {text}
                  </b>
                ) : (
                  text
                ),
              )}
            </Tag>
          </p>
        )
      })}
    </div>
  )
}
