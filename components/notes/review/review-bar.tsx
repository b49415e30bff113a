'use client'

import { ArrowDown } from 'lucide'
import type { ReactNode } from 'react'
import { buttonClass } from '#components/ui/button-class.ts'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'
import { useReviewDrafts } from './review-drafts.tsx'

/** Something that the bar counts, with a link to its place. */
export type BarItem = { text: string; href: string; isUrgent?: true }

type Props = { items: readonly BarItem[]; leadsToReaders: boolean; children: ReactNode }

/** Stays in sight above the notes, and says what is left to do. */
export function ReviewBar({ items, leadsToReaders, children }: Props): ReactNode {
  const unsavedIds = Object.keys(useReviewDrafts().drafts)
  const text = t('{count, plural, one {# unsaved edit} other {# unsaved edits}}', { count: unsavedIds.length })
  const all: readonly BarItem[] = unsavedIds[0]
    ? [{ text, href: `#${unsavedIds[0]}`, isUrgent: true }, ...items]
    : items

  return (
    <div className="notes-bar">
      <ul aria-live="polite">
        {all.map(({ text, href, isUrgent }) => (
          <li key={text} data-urgent={isUrgent}>
            <a href={href}>{text}</a>
          </li>
        ))}
        {all.length === 0 ? <li>{t('Nothing is missing')}</li> : null}
      </ul>
      {leadsToReaders ? (
        <a href="#readers" className={buttonClass({ variant: 'secondary', size: 'small' })}>
          <span>{t('Choose readers')}</span>
          <Icon of={ArrowDown} size={16} />
        </a>
      ) : null}
      {children}
    </div>
  )
}
