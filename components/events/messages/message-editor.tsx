import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { DeliveryStatusPoller } from '#components/mail/delivery-status-poller.tsx'
import { MailPreview } from '#components/mail/mail-preview.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction, FormValues } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { MessageView } from '#domains/events/messages/queries'
import { forecastSentencesOf, waitingForLimitText } from '#domains/mail/rules-daily-limit'
import { paths } from '#lib/paths'
import { isolateBidi } from '#lib/text/unicode'
import { localDateOf } from '#lib/time/dates'
import { formatDayBeside } from '#lib/time/local-format'
import { zoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'
import { LinkedInPost } from './linkedin-post.tsx'
import { MessageDeliveryStatus } from './message-delivery-status.tsx'
import { MessageForm } from './message-form.tsx'
import { audienceLabels } from './message-labels.ts'

type Props = {
  id: string
  message: MessageView
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  membersOnly: boolean
  /** Whether a new message starts with the waitlist checked too. */
  withWaitlist?: boolean
  write: FormAction
  stop: FormAction
  deleteDraft: FormAction
  stopWaiting: FormAction
}

/** A message's page: the form while it is a draft, and its recipients once it is sent. */
export function MessageEditor({
  id,
  message,
  who,
  membersOnly,
  withWaitlist,
  write,
  stop,
  deleteDraft,
  stopWaiting,
}: Props): ReactNode {
  const { event, timeZone, state, saved, forecast, waiting, outcome, post } = message
  const ids = { id, eventId: event?.id ?? '' }
  return (
    <>
      {state === 'scheduled' && saved?.sendAt ? (
        <Notice title={t('This message is scheduled.')} className="mb-12">
          <SingleButtonForm action={stop} fields={ids} className="grid justify-items-start gap-3">
            <p>
              {tRich(
                'It goes out on {date} ({zone}). So far, {count, plural, =0 {no one} one {# person} other {# people}} would get it.',
                {
                  count: saved.recipients,
                  date: <Timestamp at={saved.sendAt} zone={timeZone} />,
                  zone: zoneName(timeZone),
                },
              )}
            </p>
            {forecast ? <p>{forecastSentencesOf(forecast).join(' ')}</p> : null}
            <SubmitButton variant="secondary">{t('Change or stop it')}</SubmitButton>
          </SingleButtonForm>
        </Notice>
      ) : null}
      {waiting > 0 ? (
        <Notice title={waitingForLimitText(waiting)} className="mb-12">
          <SingleButtonForm action={stopWaiting} fields={ids} className="mt-2 grid justify-items-start gap-3">
            <ConfirmButton
              question={t('Stop sending this message?')}
              text={t('Those who are still waiting won’t get it. You can’t undo this.')}
              yes={t('Stop sending')}
              variant="secondary"
            >
              {t('Stop sending')}
            </ConfirmButton>
          </SingleButtonForm>
        </Notice>
      ) : null}
      {outcome ? (
        <Section title={state === 'sent' ? t('Who got it') : t('Sending')}>
          <MessageDeliveryStatus eventId={event?.id ?? null} id={id} outcome={outcome} />
          {state === 'sending' && waiting === 0 ? (
            <DeliveryStatusPoller href={paths.organizeMessage(event?.id ?? null, id)} />
          ) : null}
        </Section>
      ) : null}
      {saved ? (
        <Section title={t('The email')}>
          <MailPreview mail={saved.mail} />
        </Section>
      ) : null}
      {state === 'draft' ? (
        <Section title={saved ? t('Edit the message') : t('Write a message')}>
          <MessageForm
            who={who}
            action={write}
            values={{
              ...messageFormValues(message, ids),
              ...(withWaitlist && !saved && { waitlist: 'on' }),
            }}
            zone={zoneName(timeZone)}
            today={localDateOf(new Date(), timeZone)}
            recipients={saved?.recipients ?? 0}
            forecast={forecast}
            counts={message.counts}
            lastTimeLabel={lastTimeLabelOf(message)}
            tags={message.tags}
            isNew={!saved}
            hasPools={Boolean(event?.separateSeats || saved?.pool)}
          />
          {saved ? (
            <SingleButtonForm action={deleteDraft} fields={ids} className="mt-6 grid justify-items-start gap-3">
              <ConfirmButton
                variant="quiet"
                question={t('Delete this draft?')}
                text={t('You can’t undo this.')}
                yes={t('Delete draft')}
              >
                {t('Delete draft')}
              </ConfirmButton>
            </SingleButtonForm>
          ) : null}
        </Section>
      ) : null}
      {post && event ? <LinkedInPost text={post} slug={event.slug} membersOnly={membersOnly} /> : null}
    </>
  )
}

function messageFormValues({ saved, when }: MessageView, ids: { id: string; eventId: string }): FormValues {
  const chosen = Object.fromEntries(
    (saved?.audience ?? [ids.eventId ? 'going' : 'subscribers']).map((each) => [each, 'on']),
  )
  return {
    ...ids,
    ...chosen,
    tag: saved?.tag ?? '',
    pool: saved?.pool ?? '',
    revision: String(saved?.revision ?? 0),
    subject: saved?.subject ?? '',
    markdown: saved?.markdown ?? '',
    date: when?.date ?? '',
    time: when?.time ?? '',
  }
}

/** Once an event has begun, "last time" could be taken for that event, so the label names the one that it means. */
function lastTimeLabelOf({ event, previousEvent }: MessageView): string | null {
  if (!event || event.startsAt > new Date()) return audienceLabels().last.label
  if (!previousEvent) return null

  const day = formatDayBeside(previousEvent.date, event.date)
  return t('People who came last time: {title}, {day}', { title: isolateBidi(previousEvent.title), day })
}
