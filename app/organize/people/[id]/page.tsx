import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { approve } from '#app/organize/guest-actions'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { ApproveForm } from '#components/events/guests/approve-form.tsx'
import { SeriesOfRegular } from '#components/events/series/series-of-regular.tsx'
import { PageHeader, Section } from '#components/layout/page.tsx'
import { HideNameForm } from '#components/organize/hide-name-form.tsx'
import { MakeOrganizerForm } from '#components/organize/make-organizer-form.tsx'
import { TagsForm } from '#components/organize/person-tags.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { BlockPersonForm } from '#components/people/block-person-form.tsx'
import { CorrectNameForm } from '#components/people/correct-name-form.tsx'
import { HandoverForm } from '#components/people/handover-form.tsx'
import { SubscriptionDetails } from '#components/people/subscriptions/subscription-details.tsx'
import { UpcomingRsvps } from '#components/people/upcoming-rsvps.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { mailtoLink } from '#components/ui/mailto.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getSeriesOfRegular } from '#domains/events/regulars/queries'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import { getPersonForOrganizer } from '#domains/organize/queries-people'
import type { ManagedPerson } from '#domains/people/manage/view'
import { getAccountAndSubscription, getSuccessors } from '#domains/people/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import type { Member } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import {
  changeName,
  changeRole,
  changeTags,
  correctName,
  endRegular,
  remove,
  removeSubscription,
  stepDown,
} from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: person'), robots: { index: false } })

export default async function PersonPage({
  params,
  searchParams,
}: PageProps<'/organize/people/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizePerson(id))
  const found = await getAccountAndSubscription(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  const { accountId, subscriber } = found.value
  if (accountId && accountId !== id) redirect(paths.organizePerson(accountId))
  const account = accountId ? await getPersonForOrganizer(actor, accountId) : null
  if (account && !account.ok) return refusedPage(account.failure)
  const { person, rsvps = [], past = [] } = account?.value ?? {}
  const { done, at, then } = await searchParams
  const site = await currentSite()
  const zone = actor.timeZone ?? site.timeZone
  const email = (person ?? subscriber)?.email ?? ''
  const name = person?.name || subscriber?.name || ''

  const removed = Boolean(person?.removedAt)
  const ahead = rsvps.filter(({ state }) => isActiveRsvp(state)).length
  const blockSection = (
    <Section title={removed ? t('Unblock') : t('Block')}>
      <BlockPersonForm
        action={remove}
        personId={id}
        email={email}
        removed={removed}
        self={actor.id === id}
        ahead={ahead}
        subscriber={subscriber}
      />
    </Section>
  )

  return (
    <OrganizePage active="people" width="organize" className="group/organize">
      <SuccessNotice done={done} />
      <PageHeader title={name || t('No name yet')} />
      <LabeledDetailsList
        items={[
          {
            label: t('Email'),
            value: (
              <a href={mailtoLink(email)} className="wrap-anywhere">
                {email}
              </a>
            ),
          },
          ...(person
            ? accountDetails(person, zone)
            : [{ label: t('Account'), value: t('None until they RSVP or sign in') }]),
        ]}
      />
      {/* On a site for members only, everyone who leaves has to be blocked. */}
      {isMembersOnly(site) ? blockSection : null}
      <Section title={t('Invitations')}>
        {subscriber ? (
          <SubscriptionDetails
            subscriber={subscriber}
            zone={zone}
            membersOnly={isMembersOnly(site)}
            remove={removeSubscription}
          />
        ) : (
          <p className="text-muted">{t('They aren’t subscribed.')}</p>
        )}
      </Section>
      {person ? (
        <Section title={t('Upcoming RSVPs')}>
          <UpcomingRsvps
            rsvps={rsvps}
            own={false}
            approveForm={({ eventId, title }) => (
              <ApproveForm action={approve} eventId={eventId} personId={id} name={title} />
            )}
          />
        </Section>
      ) : null}
      <SeriesOfRegular personId={id} series={await getSeriesOfRegular(actor, id)} end={endRegular} />
      {past.length > 0 ? (
        <Section title={t('Past events')}>
          <ul className="grid gap-3">
            {past.map((event) => (
              <li key={event.id} className="wrap-anywhere">
                <TextLink href={paths.organizeGuests(event.id)}>
                  <bdi>{event.title}</bdi>
                </TextLink>
                <span className="block text-fine text-muted">
                  <Timestamp at={event.startsAt} zone={event.timeZone} hours={false} />,{' '}
                  {event.came ? tIn('one guest', 'came') : tIn('one guest', 'had a seat')}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      ) : null}
      <Section title={t('Name')}>
        <div className="grid gap-8">
          {person?.hasSignedIn ? (
            <p className="text-muted">
              {t('They have used Sign in, so only they can change their name, in Settings.')}
            </p>
          ) : (
            <CorrectNameForm key={name} id={id} name={name} action={correctName} />
          )}
          {person ? <HideNameForm person={person} changeName={changeName} /> : null}
        </div>
      </Section>
      {person ? (
        <AccountForms
          actor={actor}
          person={person}
          blockSection={isMembersOnly(site) ? null : blockSection}
          savedAt={String(at)}
          deletesNext={then === 'delete'}
        />
      ) : null}
      {actor.id === id ? null : <EraseSection id={id} isBlocked={removed} />}
    </OrganizePage>
  )
}

function EraseSection({ id, isBlocked }: { id: string; isBlocked: boolean }): ReactNode {
  return (
    <Section title={t('Erase their data')}>
      <p className="mb-4 max-w-[34rem]">
        {isBlocked
          ? t('If they ask you to delete their data, you can do it for them. Their email address stays blocked.')
          : t(
              'If they ask you to delete their data, you can do it for them. If they come back, they start as a new member.',
            )}
      </p>
      <ButtonLink href={paths.organizeErase(id)} variant="secondary">
        {t('Erase their data')}
      </ButtonLink>
    </Section>
  )
}

function accountDetails({ role, createdAt, removedAt }: ManagedPerson, zone: string) {
  return [
    { label: t('Role'), value: role === 'organizer' ? t('Organizer') : t('Member') },
    { label: t('Member since'), value: <Timestamp at={createdAt} zone={zone} hours={false} /> },
    ...(removedAt ? [{ label: t('Blocked'), value: <Timestamp at={removedAt} zone={zone} /> }] : []),
  ]
}

/** Changing `savedAt` resets the tags form. */
type AccountFormsProps = {
  actor: Member
  person: ManagedPerson
  blockSection: ReactNode
  savedAt: string
  deletesNext: boolean
}

async function AccountForms({
  actor,
  person,
  blockSection,
  savedAt,
  deletesNext,
}: AccountFormsProps): Promise<ReactNode> {
  const { hosts, contactEmail, revision } = await currentSite()
  const { id } = person
  const removed = person.removedAt !== null
  return (
    <>
      <Section title={t('Tags')}>
        <TagsForm key={savedAt} person={person} changeTags={changeTags} />
      </Section>
      {removed ? null : (
        <Section id="role" title={t('Role')}>
          {person.role === 'organizer' ? (
            <HandoverForm
              personId={id}
              isSelf={actor.id === id}
              deletesNext={deletesNext}
              saved={{ hosts, contactEmail, revision }}
              successors={await getSuccessors(actor, person)}
              action={stepDown}
            />
          ) : (
            <MakeOrganizerForm person={person} changeRole={changeRole} />
          )}
        </Section>
      )}
      {blockSection}
    </>
  )
}
