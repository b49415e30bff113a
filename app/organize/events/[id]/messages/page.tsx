import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { forbiddenPage, refusedPage, requireMember } from '#app/guard'
import { AnnouncementStatus } from '#app/organize/events/[id]/announcement-status.tsx'
import { inviteMoreLabel } from '#components/events/messages/announcement-texts.ts'
import { LinkedInPost } from '#components/events/messages/linkedin-post.tsx'
import { MessageList } from '#components/events/messages/message-list.tsx'
import { ReminderSwitches } from '#components/events/messages/reminder-switches.tsx'
import { ShortPost } from '#components/events/messages/short-post.tsx'
import { OrganizeEventLayout } from '#components/events/overview/organize-event-layout.tsx'
import { Section } from '#components/layout/page.tsx'
import { mailKindLabel } from '#components/organize/mail-kind-labels.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { getOutdatedMails } from '#domains/events/changes/queries'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import { getSocialMediaPosts } from '#domains/events/invitations/queries-social-post'
import { getMessages } from '#domains/events/messages/queries'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getRegularsSkipDayReminder, getReminders, getRemindersNeedSeatLimit } from '#domains/events/reminders/queries'
import { getFeedbackComments } from '#domains/notes/feedback/feedback'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { remind } from './actions.ts'
import { TopicLinks } from './topic-links.tsx'

export const generateMetadata = (): Metadata => ({ title: t('Organize: emails to guests'), robots: { index: false } })

export default async function MessagesPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/messages'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeMessages(id))
  const found = await getEventWithGuestCounts(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  if (!mayEditEvents(actor)) return forbiddenPage(t('Only organizers can email guests.'))
  const event = found.value
  const { reminders, kept } = await getReminders(actor, event)
  const needsSeatLimit = await getRemindersNeedSeatLimit(actor)
  const regularsSkipDay = await getRegularsSkipDayReminder(actor, event.id)
  const outdated = await getOutdatedMails(actor, id)
  const posts = await getSocialMediaPosts(actor, id, readTopicTeaser)
  const announcement = await getAnnouncementState(actor, event)
  const comments = await getFeedbackComments(actor, id)
  const asked = await searchParams
  return (
    <OrganizeEventLayout event={event} activePage="messages" edits now={new Date()} done={asked.done}>
      {announcement ? (
        <Section title={t('Invitation')}>
          <p>
            <AnnouncementStatus announcement={announcement} timeZone={event.timeZone} />
          </p>
          <div className="mt-3 flex flex-wrap gap-3">
            <ButtonLink href={paths.organizeAnnounce(id)} variant="secondary" size="small">
              {announcement.state === 'sent' && announcement.late > 0
                ? inviteMoreLabel(announcement.late)
                : t('Review the email')}
            </ButtonLink>
            <TopicLinks eventId={id} />
          </div>
        </Section>
      ) : null}
      <Section title={t('Messages')}>
        <MessageList eventId={id} timeZone={event.timeZone} messages={await getMessages(actor, id)} nextId={newId()} />
      </Section>
      <Section title={t('Automatic emails')}>
        <ReminderSwitches
          reminders={reminders}
          needsSeatLimit={needsSeatLimit}
          regularsSkipDay={regularsSkipDay}
          event={event}
          action={remind}
        />
        {kept > 0 ? (
          <p className="mt-6">
            {t('{count, plural, one {# guest has} other {# guests have}} said they’re still coming.', { count: kept })}{' '}
            <TextLink href={paths.organizeGuests(id, { show: 'going' })}>{t('See who')}</TextLink>
          </p>
        ) : null}
      </Section>
      {outdated.length > 0 ? (
        <Section title={t('Not sent')}>
          <p className="mb-3 max-w-[46rem] text-muted">
            {t(
              'These emails were out of date when their turn came. The event was over, or something had changed since.',
            )}
          </p>
          <ul>
            {outdated.map(({ kind, count }) => (
              <li key={kind}>{withLabel(mailKindLabel(kind), count)}</li>
            ))}
          </ul>
        </Section>
      ) : null}
      {comments.length > 0 ? (
        <Section id="comments" title={t('Comments from guests')}>
          <ul className="grid max-w-[46rem] gap-4">
            {comments.map((comment) => (
              <li key={comment} dir="auto" className="whitespace-pre-line wrap-anywhere">
                <q>{comment}</q>
              </li>
            ))}
          </ul>
        </Section>
      ) : null}
      {posts ? (
        <>
          <LinkedInPost text={posts.long} slug={event.slug} open={asked.post !== undefined} />
          <ShortPost text={posts.short} />
        </>
      ) : null}
    </OrganizeEventLayout>
  )
}
