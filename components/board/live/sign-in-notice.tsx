import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'
import { signInPathOfPage } from './lead-to-sign-in.ts'

/** Floats over a board whose viewer has lost access, and who may want to keep what they typed. */
export function SignInNotice(): ReactNode {
  return (
    <div className="fixed inset-x-3 top-3 z-10 mx-auto max-w-md rounded-field bg-surface">
      <Notice tone="error" title={t('This site is for members only.')}>
        <p>{t('Sign in to go on. Copy anything you typed first, since it isn’t saved.')}</p>
        <ButtonLink href={signInPathOfPage()} plain>
          {t('Sign in')}
        </ButtonLink>
      </Notice>
    </div>
  )
}
