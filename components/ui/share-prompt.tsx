import type { ComponentProps, ReactNode } from 'react'
import { t } from '#lib/translation/t'
import { ShareButton } from './share-button.tsx'

/** A line that offers to share a public page. */
export function SharePrompt(props: ComponentProps<typeof ShareButton>): ReactNode {
  return (
    <p className="flex flex-wrap items-center text-fine text-muted noscript:hidden print:hidden">
      {t('Know someone who’d like this?')}
      <ShareButton {...props} />
    </p>
  )
}
