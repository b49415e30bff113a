import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { Page } from './page.tsx'

/** The page for a 403. `children` says who may see the requested page. */
export function ForbiddenView({ children }: { children?: ReactNode }): ReactNode {
  return (
    <Page width="narrow">
      <div className="grid justify-items-center gap-6 py-8 text-center sm:py-14">
        <EmptyCupDrawing className="w-36" />
        <p className="fact text-muted">403</p>
        <h1 className="heading-tight text-display">{t('This table is taken.')}</h1>
        <p className="text-lead text-balance text-muted">
          {children} {t('If that should include you, ask an organizer to add you.')}
        </p>
        <div className="flex flex-wrap justify-center gap-3">
          <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
          <ButtonLink href={paths.settings()} variant="secondary">
            {t('See who you’re signed in as')}
          </ButtonLink>
        </div>
      </div>
    </Page>
  )
}
