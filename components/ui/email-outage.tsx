'use client'

import { createContext, type ReactNode, use } from 'react'
import { t } from '#lib/translation/t'
import { Notice } from './notice.tsx'
import { ObfuscatedEmailAddress } from './obfuscated-email-address.tsx'
import { tRich } from './t-rich.ts'

type Outage = { contact: { user: string; host: string } | null }

const OutageContext = createContext<Outage | null>(null)

/** `outage` is null while the main mail server works. */
export function EmailOutageProvider({ outage, children }: { outage: Outage | null; children: ReactNode }): ReactNode {
  return <OutageContext value={outage}>{children}</OutageContext>
}

type Props = {
  /** A sign-in email expires within minutes, so it's no use waiting for it. */
  forSignIn?: boolean
  className?: string
}

/** Goes wherever a page promises an email, outside any fold. Its words are the same for every address. */
export function EmailOutageNotice({ forSignIn = false, className = '' }: Props): ReactNode {
  const outage = use(OutageContext)
  if (!outage) return null

  return (
    <Notice tone="warning" title={t('Our emails aren’t going out right now.')} className={className}>
      <p>
        {forSignIn ? t('Ask for a new code later.') : t('We keep trying, so yours may come late.')}{' '}
        {outage.contact
          ? tRich('If it’s urgent, write to {email}.', { email: <ObfuscatedEmailAddress {...outage.contact} /> })
          : null}
      </p>
    </Notice>
  )
}
