import type { ReactNode } from 'react'
import { SendingForecastNotice } from '#components/mail/sending-forecast-notice.tsx'
import { anyoneCanSubscribeText, missedBySharingText, noEmailText } from '#components/notes/notes-recipients-text.ts'
import { type EmailTiming, scheduledEmailsText } from '#components/notes/scheduled-emails-text.ts'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { NotesEmails } from '#domains/events/notes-recipients/queries'
import { countReached, notesEmailWaitMs } from '#domains/events/notes-recipients/rules'
import { waitingForLimitText } from '#domains/mail/rules-daily-limit'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

type Props = {
  eventId: string
  emails: NotesEmails
  timing: EmailTiming
  membersOnly: boolean
  actions: Record<'sendNow' | 'email' | 'newLink', FormAction>
}

/** For shared or published notes: what has become of their emails, and who could still get one. */
export function NotesEmailStatus({ eventId, emails, timing, membersOnly, actions }: Props): ReactNode {
  const { sent, held, withOldLink, dueNewLink, offer, added, waitsUntil } = emails
  const due = countReached(emails, timing.isPublished)
  const scheduled = scheduledEmailsText(emails, timing)
  const sentences = [
    sent > 0 && t('Emailed to {count, plural, one {# person} other {# people}}.', { count: sent }),
    held > 0 && waitingForLimitText(held),
    withOldLink > 0 &&
      t('{count, plural, one {# person was} other {# people were}} emailed an earlier link, which no longer works.', {
        count: withOldLink,
      }),
    sent + held + withOldLink + due === 0 && noEmailText(),
    scheduled,
    !timing.isPublished && missedBySharingText(emails.others),
  ]

  return (
    <>
      <div className="notes-result-line">
        <p>{sentences.filter(Boolean).join(' ')}</p>
        {dueNewLink > 0 ? (
          <EmailButton
            action={actions.newLink}
            fields={{ eventId }}
            label={t('Email the new link to {count, plural, one {# person} other {# people}} now', {
              count: dueNewLink,
            })}
          />
        ) : null}
        {/* Before the event's end, the button could send nothing. */}
        {scheduled && waitsUntil && timing.isOver ? (
          <EmailButton action={actions.sendNow} fields={{ eventId }} label={t('Send now')} />
        ) : null}
        {/* No job is queued for those who came up after the last emails, such as by an import or a late check-in. */}
        {due > 0 && !scheduled ? (
          <EmailButton
            action={actions.email}
            fields={{ eventId }}
            label={
              timing.isOver
                ? t('Email the notes to {count, plural, one {# person} other {# people}} now', { count: due })
                : t('Email the notes to {count, plural, one {# person} other {# people}} after the event', {
                    count: due,
                  })
            }
          />
        ) : null}
      </div>
      {offer ? (
        <div className="notes-result-line">
          <EmailButton
            action={actions.email}
            fields={{ eventId, emailsSubscribers: 'on' }}
            label={t(
              'Email {count, plural, one {# more subscriber} other {# more subscribers}} in {minutes, number} minutes',
              { count: offer.count, minutes: notesEmailWaitMs / minuteMs },
            )}
          />
          {membersOnly ? null : <p className="text-muted">{anyoneCanSubscribeText()}</p>}
        </div>
      ) : null}
      {offer || added > 0 ? <SendingForecastNotice forecast={emails.forecast} /> : null}
    </>
  )
}

type EmailButtonProps = { action: FormAction; fields: Record<string, string>; label: string }

function EmailButton({ action, fields, label }: EmailButtonProps): ReactNode {
  return (
    <SingleButtonForm action={action} fields={fields} className="grid justify-items-start gap-3">
      <SubmitButton variant="secondary" size="small">
        {label}
      </SubmitButton>
    </SingleButtonForm>
  )
}
