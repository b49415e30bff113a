import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { checkOff } from '#app/actions'
import { forbiddenPage, requireMember } from '#app/guard'
import { RehearsalNotices } from '#components/events/overview/rehearsal-notices.tsx'
import { ToDoList } from '#components/events/overview/to-do-list.tsx'
import { TurnoutTable } from '#components/events/overview/turnout-table.tsx'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { OpenActionItems } from '#components/notes/open-action-items.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { getRehearsedEvents } from '#domains/board/queries-rehearsals'
import { getIsOnBreak, getQuietSeries } from '#domains/events/breaks/queries'
import { getEventWithGuestCounts, getNextEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import { getBackupStatus, getHealthProblems } from '#domains/health/queries'
import { getOpenActions } from '#domains/notes/action-items/action-items'
import { getTurnout } from '#domains/notes/feedback/turnout'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { countLinksToReview } from '#domains/notes/links-for-library'
import { getToDos, getTopicToDos } from '#domains/organize/organizer-to-dos'
import { paths } from '#lib/paths'
import { pageNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { answerQuestion } from './actions.ts'
import { loadEventFigures } from './event-figures.ts'
import { EventOverviewCard } from './event-overview-card.tsx'
import { GettingStarted } from './getting-started.tsx'

export const generateMetadata = (): Metadata => ({ title: t('Organize'), robots: { index: false } })

export default async function OrganizePage({ searchParams }: PageProps<'/organize'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organize())
  if (!mayEditEvents(actor)) return forbiddenPage(t('Only organizers can manage events.'))
  const listQuery = await searchParams
  const wanted = pageNumber.parse(listQuery.page)
  // The list of events used to be at this URL, so redirect old bookmarks.
  if (listQuery.q || listQuery.upcoming)
    redirect(
      paths.organizeEvents({
        q: [listQuery.q].flat()[0] ?? '',
        upcoming: pageNumber.parse(listQuery.upcoming),
        page: wanted,
      }),
    )
  const [next, problems, backups, quietSeries, toDos, topicToDos, suggestions, actions, turnout] = await Promise.all([
    getNextEvent(actor).then(async (view) => view && { view, event: await getEventWithGuestCounts(actor, view.id) }),
    getHealthProblems(actor),
    getBackupStatus(actor),
    getQuietSeries(actor),
    getToDos(actor),
    getTopicToDos(actor, readTopicTeaser),
    countLinksToReview(actor),
    getOpenActions(actor),
    getTurnout(actor, wanted),
  ])
  const isMeetingNow = next && isMeetingTime(next.view, new Date())
  const create = (
    <ButtonLink href={paths.organizeNewEvent()} variant={next ? 'secondary' : 'primary'} size="small">
      {t('New event')}
    </ButtonLink>
  )
  return (
    <Page>
      <OrganizeNav active="home" />
      <SuccessNotice done={listQuery.done} />
      <PageHeader title={t('Organize')} actions={create} />
      <RehearsalNotices events={await getRehearsedEvents()} namesEvents />
      {isMeetingNow ? null : <GettingStarted />}
      {turnout.page > 1 ? null : (
        <>
          {next?.event.ok ? (
            <EventOverviewCard
              event={next.event.value}
              view={next.view}
              figures={await loadEventFigures(actor, next.event.value, next.view)}
            >
              <p className="eyebrow">{t('Next event')}</p>
              <h2 className="text-lead leading-tight wrap-anywhere sm:text-title">
                <TextLink href={paths.organizeEvent(next.view.id)}>
                  <bdi>{next.view.title}</bdi>
                </TextLink>
              </h2>
            </EventOverviewCard>
          ) : (
            <Card className="mb-5">
              <p className="text-muted">
                {(await getIsOnBreak()) ? (
                  <TextLink href={paths.organizeEvents()}>
                    {t('You’re taking a break. Open the series to resume it.')}
                  </TextLink>
                ) : (
                  t('No event is coming up. Once you publish one, its numbers show here.')
                )}
              </p>
            </Card>
          )}
          <ToDoList
            problems={problems}
            lacksDailyCopy={backups.lacksDailyCopy}
            quietSeries={quietSeries}
            answerStillMeeting={answerQuestion}
            toDos={[...toDos, ...topicToDos]}
            suggestions={suggestions}
          >
            {actions.length > 0 ? (
              <OpenActionItems
                actions={actions}
                checkOff={checkOff}
                folded={false}
                className="mt-2 [&>ul]:max-w-none"
              />
            ) : null}
          </ToDoList>
        </>
      )}
      <TurnoutTable events={turnout.events} page={turnout.page}>
        <Pager page={turnout.page} pages={turnout.pages} href={(page) => paths.organize({ page })} />
      </TurnoutTable>
    </Page>
  )
}
