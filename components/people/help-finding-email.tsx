import type { ReactNode } from 'react'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { t } from '#lib/translation/t'
import { EmailLimitNote } from './email-limit-note.tsx'

type Props = {
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
  /** Where the email went, if we still know. */
  email: string | undefined
  /** The URL of the form, filled in as it was sent. */
  again: string
  /** More help, inside the fold. */
  children?: ReactNode
}

/** Follows “Check your email”. The fold's label has the address, so that a typo shows without opening it. */
export function HelpFindingEmail({ mailbox, email, again, children }: Props): ReactNode {
  return (
    <>
      {mailbox ? (
        <p>
          {tRich('This site runs in local mode: <link>your email is here</link>.', {
            link: <TextLink href={mailbox} />,
          })}
        </p>
      ) : null}
      <details className="fold">
        <summary>
          <span className="min-w-0 wrap-anywhere">
            {email ? tRich('No email at {email}?', { email: <bdi>{email}</bdi> }) : t('No email?')}
          </span>
        </summary>
        <div className="mt-3 grid gap-3">
          <p>{t('Nothing after a minute? Look in your spam folder.')}</p>
          <p>
            <TextLink href={again}>{email ? t('Check the address and try again') : t('Try again')}</TextLink>
          </p>
          {children}
          <EmailLimitNote />
        </div>
      </details>
    </>
  )
}
