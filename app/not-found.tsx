import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'

/** Next embeds this component twice in every page, so keep it short. The real 404 page is `(site)/[...path]`. */
export default function NotFound(): ReactNode {
  return <p>{t('We can’t find that page.')}</p>
}
