import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'

/** The id of the main content. `Page` sets it; the board, which does not use `Page`, sets it itself. */
export const contentId = 'content'

/** Lets keyboard users skip the menus. Must be the first element of a page. */
export function SkipLink(): ReactNode {
  return (
    <a href={`#${contentId}`} className="skip-link">
      {t('Skip to content')}
    </a>
  )
}
