import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { JoinNow } from '#components/events/join-now.tsx'
import { InviteSubscribersPrompt } from '#components/events/messages/invite-subscribers-prompt.tsx'
import { EventStatistics, type Figure } from '#components/events/overview/event-statistics.tsx'
import { EventBadges, EventTime } from '#components/events/overview/event-status-line.tsx'
import { OrganizerNextStep } from '#components/events/overview/organizer-next-step.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getIsOwnFirstEvent } from '#domains/events/roles/queries'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import type { EventPageView } from '#domains/events/view'
import { getFeedbackComments } from '#domains/notes/feedback/feedback'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { takesTopics } from './event-figures.ts'

type Props = { event: ManagedEvent; view: EventPageView; figures: readonly Figure[]; children: ReactNode }

/** A card with an event's cover, status, figures and next step for organizers. `children` is its heading. */
export function EventOverviewCard({ event, view, figures, children }: Props): ReactNode {
  const now = new Date()
  return (
    <Card
      as="section"
      className="mb-5 grid grid-cols-[4.5rem_minmax(0,1fr)] gap-x-4 gap-y-2 max-sm:p-4 sm:grid-cols-[10rem_minmax(0,1fr)] sm:gap-x-6 lg:grid-cols-[10rem_minmax(0,1fr)_auto]"
    >
      <EventCover event={view} shape="square" simple decorative className="self-start sm:row-span-3" />
      <div className="grid content-start gap-1.5">
        {children}
        <p className="flex flex-wrap gap-2">
          <EventBadges event={event} now={now} />
        </p>
      </div>
      <p className="text-muted max-sm:col-span-full max-sm:text-fine">
        <EventTime event={event} now={now} />
      </p>
      <div className="max-sm:col-span-full">
        <EventStatistics figures={figures} />
      </div>
      {event.status === 'published' ? <NextSteps event={event} view={view} now={now} /> : null}
    </Card>
  )
}

/** The card's main button, and the quiet ones below it. */
async function NextSteps({ event, view, now }: Pick<Props, 'event' | 'view'> & { now: Date }): Promise<ReactNode> {
  const actor = await currentActor()
  const past = event.overAt <= now
  const [announcement, comments, isFirst, join] = await Promise.all([
    getAnnouncementState(actor, event),
    past ? getFeedbackComments(actor, event.id) : [],
    takesTopics(event, now) && getIsOwnFirstEvent(actor, event.id),
    event.boardIsClosed ? null : getJoinOption(actor, view),
  ])
  const next = <OrganizerNextStep event={event} edits={mayEditEvents(actor)} now={now} />

  return (
    <div className="col-span-full grid content-center justify-items-start gap-2 border-line max-lg:mt-2 max-lg:border-t max-lg:pt-4 lg:col-[3] lg:row-[1/4] lg:w-72 lg:border-s lg:ps-6">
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
        <ButtonLink href={paths.organizeComments(event.id)} variant="secondary" size="small">
          {t('Read {count, plural, one {# comment} other {# comments}} from guests', { count: comments.length })}
        </ButtonLink>
      ) : null}
      {isFirst ? (
        <p className="text-fine text-muted">
          {t('New to moderating?')} <TextLink href={paths.practiceBoard()}>{t('Practice first')}</TextLink>
        </p>
      ) : null}
    </div>
  )
}
