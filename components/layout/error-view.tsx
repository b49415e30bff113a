import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { Page } from './page.tsx'

type Props = {
  action?: ReactNode
  code?: string | undefined
  typed?: readonly { name: string; label: string; value: string }[]
}

/** `code` identifies the error in the server log. `typed` is a failed form's text, shown so that it is not lost. */
export function ErrorView({ action, code, typed = [] }: Props): ReactNode {
  return (
    <Page width="narrow">
      <div role="alert" className="grid justify-items-center gap-6 py-8 text-center sm:py-14">
        <EmptyCupDrawing className="w-36" />
        <h1 className="heading-tight text-display">{t('Something spilled.')}</h1>
        <p className="text-lead text-balance text-muted">
          {typed.length > 0
            ? t('We couldn’t save that. Your text is safe: try again, and it’s back in the form.')
            : t('That’s on us, and we’ve logged it. Anything you saved is safe. Try again, or come back in a minute.')}
        </p>
        <div className="flex flex-wrap justify-center gap-3">
          {action}
          <ButtonLink href={paths.home()} variant="secondary" plain>
            {t('Go to the home page')}
          </ButtonLink>
        </div>
        {typed.length > 0 ? (
          <details className="fold fold-head w-full text-start">
            <summary>{t('What you typed')}</summary>
            <dl className="mt-4 grid gap-4">
              {typed.map(({ name, label, value }) => (
                <div key={name}>
                  <dt className="font-semibold">{label}</dt>
                  <dd className="whitespace-pre-wrap wrap-anywhere">{value}</dd>
                </div>
              ))}
            </dl>
          </details>
        ) : null}
        {code ? <p className="fact text-muted">{t('Error code: {code}', { code })}</p> : null}
      </div>
    </Page>
  )
}
