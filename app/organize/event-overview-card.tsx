import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { JoinNow } from '#components/events/join-now.tsx'
import { InviteSubscribersPrompt } from '#components/events/messages/invite-subscribers-prompt.tsx'
import { EventStatistics } from '#components/events/overview/event-statistics.tsx'
import { EventStatusLine } from '#components/events/overview/event-status-line.tsx'
import { OrganizerNextStep } from '#components/events/overview/organizer-next-step.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getCarryOverTopicTitles } from '#domains/board/queries-carry-over'
import { getAnnouncementState, getInviteeCounts } from '#domains/events/invitations/queries'
import { getEvent, type ManagedEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getIsOwnFirstEvent } from '#domains/events/roles/queries'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import type { EventPageView } from '#domains/events/view'
import { getEventRatings, getFeedbackComments } from '#domains/notes/feedback/feedback'
import { getTopicCount } from '#domains/notes/feedback/turnout'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { event: ManagedEvent; loadedView?: EventPageView; children: ReactNode }

/** A card with an event's cover, status and next step for organizers. `children` is its heading. */
export async function EventOverviewCard({ event, loadedView, children }: Props): Promise<ReactNode> {
  const actor = await currentActor()
  const now = new Date()
  const past = event.overAt <= now
  const takesTopics = !past && !event.boardIsClosed && event.status !== 'cancelled'
  const [view, announcement, invitees, topics, leftOver, ratings, comments, isFirst] = await Promise.all([
    loadedView ?? getEvent(actor, event.slug),
    getAnnouncementState(actor, event),
    getInviteeCounts(actor, event.id),
    getTopicCount(actor, event.id),
    takesTopics ? getCarryOverTopicTitles(event.id) : [],
    past ? getEventRatings(event.id) : null,
    past ? getFeedbackComments(actor, event.id) : [],
    takesTopics && getIsOwnFirstEvent(actor, event.id),
  ])
  if (!view) return children
  const join = event.boardIsClosed ? null : await getJoinOption(actor, view)
  const next = <OrganizerNextStep event={event} edits={mayEditEvents(actor)} now={now} />
  // One row beside the cover holds five numbers, or four with the longer labels of separate seats.
  const fullWidthIfCrowded = view.pools
    ? 'lg:has-[dl>:nth-child(5)]:col-span-full'
    : 'lg:has-[dl>:nth-child(6)]:col-span-full'
  return (
    <Card
      as="section"
      className="mb-5 grid grid-cols-[4.5rem_minmax(0,1fr)] items-center gap-4 sm:grid-cols-[10rem_minmax(0,1fr)] sm:gap-x-6 lg:grid-cols-[10rem_minmax(0,1fr)_auto]"
    >
      <EventCover event={view} shape="square" simple decorative className="self-start sm:row-span-2" />
      <div className="grid gap-1.5 self-end">
        {children}
        <p className="text-muted">
          <EventStatusLine event={event} now={now} seats={false} />
        </p>
      </div>
      <div className={cx('self-start max-sm:col-span-full', fullWidthIfCrowded)}>
        <EventStatistics
          event={view}
          past={past}
          invitees={invitees}
          topics={topics}
          leftOver={leftOver.length}
          ratings={ratings}
        />
      </div>
      {event.status === 'published' ? (
        <div className="col-span-full grid content-center justify-items-start gap-2 self-stretch border-line max-lg:border-t max-lg:pt-4 lg:col-[3] lg:row-[1/3] lg:w-64 lg:border-s lg:ps-6">
          <JoinNow event={view} option={join} />
          {join ? (
            <div className="flex flex-wrap gap-2">
              <ButtonLink href={paths.organizeDoor(event.id)} variant="secondary" size="small">
                {t('Check-in')}
              </ButtonLink>
              {join.kind === 'board' ? null : (
                <ButtonLink href={paths.board(event.slug)} variant="secondary" size="small">
                  {t('Open the board')}
                </ButtonLink>
              )}
            </div>
          ) : past || event.boardIsClosed ? (
            next
          ) : (
            <InviteSubscribersPrompt
              timeZone={event.timeZone}
              eventId={event.id}
              announcement={announcement}
              membersOnly={isMembersOnly(await currentSite())}
            >
              {next}
            </InviteSubscribersPrompt>
          )}
          {comments.length > 0 ? (
            <TextLink href={paths.organizeComments(event.id)}>
              {t('Read {count, plural, one {# comment} other {# comments}} from guests', { count: comments.length })}
            </TextLink>
          ) : null}
          {isFirst ? (
            <p className="text-fine text-muted">
              {t('New to moderating?')} <TextLink href={paths.practiceBoard()}>{t('Practice first')}</TextLink>
            </p>
          ) : null}
        </div>
      ) : null}
    </Card>
  )
}
