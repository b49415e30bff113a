import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { AnnouncementStatus } from '#app/organize/events/[id]/announcement-status.tsx'
import { saveLimit } from '#app/organize/mail-limit-actions'
import { AcceptTopicsCard } from '#components/events/messages/accept-topics-card.tsx'
import { InviteSubscribersCard } from '#components/events/messages/invite-subscribers-card.tsx'
import { EventNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { EmailsPerDayForm } from '#components/mail/emails-per-day-form.tsx'
import { MailPreview } from '#components/mail/mail-preview.tsx'
import { SendingForecastNotice } from '#components/mail/sending-forecast-notice.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getAnnouncement, getTopicsToAccept } from '#domains/events/invitations/queries'
import { getEventMailForecast } from '#domains/events/invitations/queries-forecast'
import { getShouldAskForLimit } from '#domains/mail/daily-limit'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { acceptTopics, announce } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: tell subscribers'), robots: { index: false } })

export default async function AnnouncePage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/announce'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeAnnounce(id))
  const found = await getAnnouncement(actor, id, readTopicTeaser)
  if (!found.ok) return refusedPage(found.failure)
  const { event, announcement, mail, topics } = found.value
  const recipients =
    announcement.state === 'open' ? announcement.recipients : announcement.state === 'sent' ? announcement.late : 0

  const sendsAt = announcement.state === 'open' ? announcement.sendsAt : null
  const forecast = await getEventMailForecast(event, recipients, sendsAt)
  const asksForLimit = await getShouldAskForLimit(actor)

  const toAccept = await getTopicsToAccept(actor, id, readTopicTeaser)
  // Sending an invitation by hand accepts its topics too, so Send is then the main button.
  const isSentByHand = announcement.state === 'open' && recipients > 0 && !announcement.sendsAt && !announcement.held

  return (
    <Page width="organize" className="group/organize">
      <EventNav event={event} active="messages" help="invitation" edits />
      <SuccessNotice done={(await searchParams).done} />
      <PageHeader
        kicker={t('Tell subscribers')}
        title={event.title}
        actions={
          <ButtonLink href={paths.organizeEvent(id)} variant="secondary" size="small">
            {t('Back to the event')}
          </ButtonLink>
        }
      />
      {/* Send stays in sight within this element. */}
      <div>
        <p className="mb-6">
          <AnnouncementStatus announcement={announcement} timeZone={event.timeZone} />
        </p>
        <div className="mb-6 max-w-[46rem] empty:hidden">
          <SendingForecastNotice forecast={forecast} />
        </div>
        {asksForLimit ? (
          <Card as="section" className="mb-6 max-w-[46rem]">
            <h2 className="mb-3 text-lead">{t('Say how many emails a day your plan allows')}</h2>
            <EmailsPerDayForm saved={null} eventId={id} action={saveLimit} />
          </Card>
        ) : null}
        {toAccept ? (
          <AcceptTopicsCard event={event} topics={toAccept} isMainAction={!isSentByHand} action={acceptTopics} />
        ) : null}
        {announcement.state === 'open' && (announcement.sendsAt || announcement.held) ? (
          <SingleButtonForm
            key={String(announcement.held)}
            action={announce}
            fields={{ id, intent: announcement.held ? 'resume' : 'hold' }}
            className="mb-6"
          >
            <SubmitButton variant="secondary">
              {announcement.held ? t('Resume the schedule') : t('Hold the invitation')}
            </SubmitButton>
            {announcement.held ? (
              <p className="mt-2 text-fine text-muted">{t('If its day has passed, it goes out within minutes.')}</p>
            ) : null}
          </SingleButtonForm>
        ) : null}
        <MailPreview mail={mail} />
        <p className="mt-3 mb-8 text-fine text-muted wrap-anywhere">
          {mail.replyTo
            ? t('Replies go to {email}.', { email: mail.replyTo })
            : tRich('To get replies, <link>add a contact address</link>.', {
                link: <TextLink href={paths.organizeSettings()} />,
              })}
        </p>
        {announcement.state === 'open' || recipients > 0 ? (
          <div className={cx('contents', toAccept && !isSentByHand && 'second-choice')}>
            <InviteSubscribersCard
              who={actor.id}
              values={{ id, topics, note: event.inviteNote, inviteDays: String(event.inviteDays ?? '') }}
              recipients={recipients}
              late={announcement.state === 'sent'}
              action={announce}
            />
          </div>
        ) : null}
      </div>
    </Page>
  )
}
