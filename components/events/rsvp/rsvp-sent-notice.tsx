import type { ReactNode } from 'react'
import { CheckYourEmailNotice } from '#components/people/check-your-email-notice.tsx'
import { SignInCodeField } from '#components/people/sign-in-code-field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { SentForm } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { CodeForm } from './code-form.tsx'

/** Whether this browser can still enter the email's code, and why the last one was refused. */
export type RsvpCodeView = { state: 'open' | 'ended'; errors?: string[] | undefined }

type Props = { slug: string; code: RsvpCodeView | null; sentTo: SentForm | null; mailbox: string | null }

/** Follows a visitor's RSVP form. This browser isn't told of a Confirm elsewhere, so the text holds either way. */
export function RsvpSentNotice({ slug, code, sentTo, mailbox }: Props): ReactNode {
  const form =
    code?.state === 'open' ? (
      <CodeForm action={paths.api.rsvpCode(slug)}>
        <SignInCodeField scope="rsvp" errors={code.errors} />
        <SubmitButton wide>{t('Continue')}</SubmitButton>
      </CodeForm>
    ) : null

  return (
    <CheckYourEmailNotice
      mailbox={mailbox}
      sentTo={sentTo}
      again={paths.rsvpForm(slug)}
      codeForm={form}
      tone={code?.state === 'ended' ? 'info' : 'success'}
    >
      <p>{nextStepText(code)}</p>
      <p>{t('Already confirmed? You’re all set.')}</p>
    </CheckYourEmailNotice>
  )
}

function nextStepText(code: RsvpCodeView | null): string {
  if (!code) return t('Open the link in the email and confirm.')

  return code.state === 'open'
    ? t('Enter the code here or open the link, then confirm.')
    : t('The code no longer works. Open the link in the email and confirm.')
}
