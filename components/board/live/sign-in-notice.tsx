import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'
import { signInPathOfPage } from './lead-to-sign-in.ts'

/** Stands above a board whose viewer has lost access. It takes room of its own, so that it covers no field. */
export function SignInNotice(): ReactNode {
  return (
    <div className="sticky top-0 z-10 shrink-0 bg-surface p-3">
      <Notice tone="error" title={t('This site is for members only.')}>
        <p>{t('Sign in to go on. What you typed stays on this device.')}</p>
        <p className="mt-1">
          <ButtonLink href={signInPathOfPage()} plain>
            {t('Sign in')}
          </ButtonLink>
        </p>
      </Notice>
    </div>
  )
}
