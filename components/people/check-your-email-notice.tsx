import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'

type Props = {
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
  /** The URL of the form, to try again. */
  again: string
  children: ReactNode
}

/** Tells the user that we emailed a link. `children` says what it does, and must not reveal if the address is known. */
export function CheckYourEmailNotice({ mailbox, again, children }: Props): ReactNode {
  return (
    <div className="grid gap-4">
      <Notice tone="success" title="Check your email.">
        {children}
      </Notice>
      {mailbox ? (
        <p>
          This site runs in local mode: <TextLink href={mailbox}>your email is here</TextLink>.
        </p>
      ) : null}
      <p className="text-fine text-muted">
        Nothing after a minute? Check your spam folder, or <TextLink href={again}>try again</TextLink>.
      </p>
    </div>
  )
}
