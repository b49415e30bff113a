import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { Page } from './page.tsx'

export function NotFoundView({ children }: { children?: ReactNode }): ReactNode {
  return (
    <Page width="narrow">
      <div className="grid justify-items-center gap-6 py-8 text-center sm:py-14">
        <EmptyCupDrawing className="w-36" />
        <p className="fact text-muted">404</p>
        <h1 className="heading-tight text-display">{t('This cup is empty.')}</h1>
        <p className="text-lead text-balance text-muted">
          {children ?? t('We can’t find that page. It may have moved, or the link may be missing a letter.')}
        </p>
        <div className="flex flex-wrap justify-center gap-3">
          <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
          <ButtonLink href={paths.home()} variant="secondary">
            {t('Go to the home page')}
          </ButtonLink>
        </div>
      </div>
    </Page>
  )
}
