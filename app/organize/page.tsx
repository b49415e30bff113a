import { Plus } from 'lucide'
import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { checkOff } from '#app/actions'
import { HeldAfterRestoreNotice } from '#components/events/messages/held-after-restore.tsx'
import { NextEventCard, type NextEventCardProps } from '#components/events/overview/next-event-card.tsx'
import { PlanNextCard } from '#components/events/overview/plan-next-card.tsx'
import { RehearsalNotices } from '#components/events/overview/rehearsal-notices.tsx'
import { ToDoList } from '#components/events/overview/to-do-list.tsx'
import { TurnoutSection } from '#components/events/overview/turnout-section.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { ActionItemDoneForm } from '#components/notes/open-action-items.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { getRehearsedEvents } from '#domains/board/queries-rehearsals'
import { getQuietSeries } from '#domains/events/breaks/queries'
import { getStillHeldItems } from '#domains/events/messages/queries-held'
import { getEventWithGuestCounts, getNextEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getBackupStatus, getHealthProblems } from '#domains/health/queries'
import { getOpenActions } from '#domains/notes/action-items/action-items'
import { getTopicCount, getTurnout } from '#domains/notes/feedback/turnout'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { countLinksToReview } from '#domains/notes/links-for-library'
import { getToDos, getTopicToDos, type ToDo } from '#domains/organize/organizer-to-dos'
import { getWhatToPlan, type WhatToPlan } from '#domains/organize/queries-what-to-plan'
import { currentSite } from '#domains/site/cached-settings'
import type { Actor } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { pageNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { answerQuestion } from './actions.ts'
import { forbiddenPage } from './error-pages.tsx'
import { GettingStarted } from './getting-started.tsx'
import { loadGuestFigures, loadNextStep } from './load-event-overview.ts'
import { OrganizePage } from './organize-frame.tsx'

export const generateMetadata = (): Metadata => ({ title: t('Organize'), robots: { index: false } })

export default async function OrganizeHomePage({ searchParams }: PageProps<'/organize'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organize())
  if (!mayEditEvents(actor)) return forbiddenPage(t('Only organizers can manage events.'))
  const listQuery = await searchParams
  const wanted = pageNumber.parse(listQuery.page)

  const [card, site, turnout, held] = await Promise.all([
    loadCard(actor),
    currentSite(),
    getTurnout(actor, wanted),
    getStillHeldItems(actor),
  ])
  const create = (
    <ButtonLink href={paths.organizeNewEvent()} variant="secondary" size="small">
      <Icon of={Plus} />
      {t('New event')}
    </ButtonLink>
  )

  return (
    <OrganizePage active="home">
      <SuccessNotice done={listQuery.done} />
      <PageHeader title={t('Home')} actions={card.kind === 'first' ? null : create} />
      <HeldAfterRestoreNotice items={held} />
      <RehearsalNotices events={await getRehearsedEvents()} namesEvents />
      {turnout.page > 1 ? null : (
        <>
          {card.kind === 'event' ? <NextEventCard {...card} /> : <PlanNextCard plan={card} accent={site.accent} />}
          <GettingStarted />
          <ToDos actor={actor} card={card} />
        </>
      )}
      <TurnoutSection events={turnout.events} page={turnout.page}>
        <Pager page={turnout.page} pages={turnout.pages} href={(page) => paths.organize({ page })} />
      </TurnoutSection>
    </OrganizePage>
  )
}

/** The next published event, or else what to plan. */
type HomeCard = ({ kind: 'event' } & NextEventCardProps) | WhatToPlan

async function loadCard(actor: Actor): Promise<HomeCard> {
  const view = await getNextEvent(actor)
  const event = view && (await getEventWithGuestCounts(actor, view.id))
  if (!view || !event?.ok) return getWhatToPlan(actor)

  const [next, guests, topicCount] = await Promise.all([
    loadNextStep(actor, event.value, view),
    loadGuestFigures(actor, event.value, view),
    getTopicCount(actor, view.id),
  ])
  return { kind: 'event', next, guests, topicCount }
}

/** Whether a to-do leads to where the card's main button does. */
function repeatsCard({ kind, eventId }: ToDo, card: HomeCard): boolean {
  if (card.kind === 'draft') return kind === 'publish' && eventId === card.event.id
  if (card.kind !== 'event' || card.next.join) return false

  return kind === card.next.step.toDo && eventId === card.next.event.id
}

async function ToDos({ actor, card }: { actor: Actor; card: HomeCard }): Promise<ReactNode> {
  const [problems, backups, quietSeries, toDos, topicToDos, suggestions, actions] = await Promise.all([
    getHealthProblems(actor),
    getBackupStatus(actor),
    getQuietSeries(actor),
    getToDos(actor),
    getTopicToDos(actor, readTopicTeaser),
    countLinksToReview(actor),
    getOpenActions(actor),
  ])

  return (
    <ToDoList
      problems={problems}
      lacksDailyCopy={backups.lacksDailyCopy}
      quietSeries={quietSeries}
      answerStillMeeting={answerQuestion}
      toDos={[...toDos.filter((toDo) => !repeatsCard(toDo, card)), ...topicToDos]}
      suggestions={suggestions}
      actionItems={actions.map((action) => (
        <li key={`${action.event.id} ${action.topic} ${action.text}`} className="py-2.5">
          <ActionItemDoneForm action={action} checkOff={checkOff} />
        </li>
      ))}
    />
  )
}
