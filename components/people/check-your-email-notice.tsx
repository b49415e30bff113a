import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { SentForm } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'
import { EmailLimitNote } from './email-limit-note.tsx'

type Props = {
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
  /** The URL of the form, to try again. */
  again: string
  /** Where the email went. Null if the browser blocks cookies, or the form was sent long ago. */
  sentTo: SentForm | null
  /** Where to enter the email's code, if it has one. */
  codeForm?: ReactNode
  tone?: 'success' | 'info'
  children: ReactNode
}

/**
 * Tells the user that we emailed a link. `children` says what the link does, and must not reveal whether the email
 * address is known.
 */
export function CheckYourEmailNotice({
  mailbox,
  again,
  sentTo,
  codeForm,
  tone = 'success',
  children,
}: Props): ReactNode {
  return (
    <div className="grid gap-4">
      <Notice tone={tone} title={t('Check your email.')}>
        {children}
      </Notice>
      {codeForm}
      {mailbox ? (
        <p>
          {tRich('This site runs in local mode: <link>your email is here</link>.', {
            link: <TextLink href={mailbox} />,
          })}
        </p>
      ) : null}
      <IfNoEmailComes again={again} sentTo={sentTo} />
    </div>
  )
}

/** The fold's label has the address, so that a typo shows without opening it. */
function IfNoEmailComes({ again, sentTo }: Pick<Props, 'again' | 'sentTo'>): ReactNode {
  return (
    <details className="fold">
      <summary>
        <span className="min-w-0 wrap-anywhere">
          {sentTo ? tRich('No email at {email}?', { email: <bdi>{sentTo.email}</bdi> }) : t('No email?')}
        </span>
      </summary>
      <div className="mt-3 grid gap-3">
        <p>
          {tRich('Nothing after a minute? Check your spam folder, or <link>try again</link>.', {
            link: <TextLink href={again} />,
          })}
        </p>
        {sentTo ? (
          <p>
            <TextLink href={withDraft(again, sentTo.draftId)}>{t('Wrong address?')}</TextLink>
          </p>
        ) : null}
        <EmailLimitNote />
      </div>
    </details>
  )
}

function withDraft(path: string, draftId: string): string {
  const url = new URL(path, 'http://here')
  url.searchParams.set('draft', draftId)
  return url.pathname + url.search + url.hash
}
