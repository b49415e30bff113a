import type { ReactNode } from 'react'
import { t, tIn } from '#lib/translation/t'
import type { Paging } from './use-paging.ts'

/** Names the keys that turn the wall's pages. `oneAtATime` says whether they also step through topics or tables. */
export function KeysHint({ paging, oneAtATime }: { paging: Paging; oneAtATime: 'topic' | 'table' | null }): ReactNode {
  const { held, slide, pages } = paging
  if (!oneAtATime && pages === 1) return null
  const stepText = oneAtATime === 'topic' ? t('One topic at a time') : t('One table at a time')
  const paused = held && pages > 1
  return (
    <p className="wall-keys">
      <kbd>←</kbd> <kbd>→</kbd> {oneAtATime ? stepText : t('Turn pages yourself')}
      {slide !== undefined || paused ? (
        <span>
          <kbd>{tIn('keyboard key', 'Esc')}</kbd> {slide === undefined ? t('Resume') : t('Show all')}
        </span>
      ) : null}
    </p>
  )
}
