import type { ReactNode } from 'react'
import { mailKindLabel } from '#components/organize/mail-kind-labels.ts'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { CellNote, Table } from '#components/ui/table.tsx'
import type { FailedMail } from '#domains/mail/queries'
import { zoneName } from '#lib/time/zone-names'
import { t, tIn } from '#lib/translation/t'

type Props = { mails: readonly FailedMail[]; zone: string; again: FormAction }

export function FailedMails({ mails, zone, again }: Props): ReactNode {
  return (
    <Table
      caption={t('{count, plural, one {# email} other {# emails}}, latest first, in {zone}', {
        count: mails.length,
        zone: zoneName(zone),
      })}
      showCaption
      empty={
        <p className="text-muted">
          {t('No emails have failed. We’ll list the ones we can’t deliver, with the reason.')}
        </p>
      }
      columns={[
        { label: t('Email') },
        { label: tIn('recipient', 'To') },
        { label: t('When') },
        { label: t('Reason') },
        { label: t('Resend'), hideLabel: true },
      ]}
      rows={mails.map((mail) => ({
        key: mail.id,
        cells: [
          <span key="kind" className="font-semibold">
            {mailKindLabel(mail.kind)}
          </span>,
          <span key="to" className="wrap-anywhere">
            {mail.recipient}
          </span>,
          mail.failedAt ? <Timestamp key="when" at={mail.failedAt} zone={zone} /> : null,
          <span key="reason" className="wrap-anywhere">
            {mail.lastError ?? t('No reason given.')}
            {mail.mayResend ? null : (
              <CellNote>{t('Sign-in emails aren’t resent. People ask for a new one.')}</CellNote>
            )}
          </span>,
          mail.mayResend ? <ResendButton key="again" mail={mail} again={again} /> : null,
        ],
      }))}
    />
  )
}

/** The button that resends all failed emails. Hidden if there is only one, which has its own button. */
export function ResendAllButton({ count, action }: { count: number; action: FormAction }): ReactNode {
  if (count < 2) return null
  return (
    <SingleButtonForm action={action} fields={{}} className="my-6 grid justify-items-start gap-2">
      <ConfirmButton
        question={t('{count, plural, one {Send # email again?} other {Send # emails again?}}', { count })}
        text={t('We’ll skip sign-in emails, outdated emails, and email addresses that don’t work.')}
        yes={t('Send again')}
        variant="secondary"
      >
        {t('Send all failed emails again')}
      </ConfirmButton>
    </SingleButtonForm>
  )
}

function ResendButton({ mail, again }: { mail: FailedMail; again: FormAction }): ReactNode {
  return (
    <SingleButtonForm action={again} fields={{ mailId: mail.id }} className="grid justify-items-start gap-2">
      <SubmitButton variant="secondary" size="small">
        {tRich('Resend<hidden>: {title} to {recipient}</hidden>', {
          hidden: <span className="sr-only" />,
          title: mailKindLabel(mail.kind),
          recipient: mail.recipient,
        })}
      </SubmitButton>
    </SingleButtonForm>
  )
}
