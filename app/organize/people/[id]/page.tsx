import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { HideNameForm } from '#components/organize/hide-name-form.tsx'
import { MakeOrganizerForm } from '#components/organize/make-organizer-form.tsx'
import { TagsForm } from '#components/organize/person-tags.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { BlockPersonForm } from '#components/people/block-person-form.tsx'
import { HandoverForm } from '#components/people/handover-form.tsx'
import { UpcomingRsvps } from '#components/people/upcoming-rsvps.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { isActiveRsvp } from '#lib/events/guests/rules'
import { getPersonForOrganizer } from '#lib/events/queries-people'
import { paths } from '#lib/paths'
import { getSuccessors } from '#lib/people/queries'
import { currentSite } from '#lib/site/cached-settings'
import { changeName, changeRole, changeTags, remove, stepDown } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: person', robots: { index: false } }

export default async function PersonPage({
  params,
  searchParams,
}: PageProps<'/organize/people/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizePerson(id))
  const found = await getPersonForOrganizer(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  const { person, rsvps, past } = found.value
  const { timeZone, hosts, contactEmail, revision } = await currentSite()
  const zone = actor.timeZone ?? timeZone
  const since = <Timestamp at={person.createdAt} zone={zone} hours={false} />
  const removed = person.removedAt ? <Timestamp at={person.removedAt} zone={zone} /> : null
  return (
    <Page width="organize" className="group/organize">
      <OrganizeNav active="people" />
      <SuccessNotice done={(await searchParams).done} />
      <PageHeader title={person.name || 'No name yet'} />
      <LabeledDetailsList
        items={[
          { label: 'Email', value: <span className="wrap-anywhere">{person.email}</span> },
          { label: 'Role', value: person.role === 'organizer' ? 'Organizer' : 'Member' },
          { label: 'Member since', value: since },
          ...(removed ? [{ label: 'Blocked', value: removed }] : []),
        ]}
      />
      <Section title="Upcoming RSVPs">
        <UpcomingRsvps rsvps={rsvps} own={false} />
      </Section>
      {past.length > 0 ? (
        <Section title="Past events">
          <ul className="grid gap-3">
            {past.map((event) => (
              <li key={event.id} className="wrap-anywhere">
                <TextLink href={paths.organizeGuests(event.id)}>
                  <bdi>{event.title}</bdi>
                </TextLink>
                <span className="block text-fine text-muted">
                  <Timestamp at={event.startsAt} zone={event.timeZone} hours={false} />,{' '}
                  {event.came ? 'came' : 'had a seat'}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      ) : null}
      <Section title="Tags">
        <TagsForm key={String((await searchParams).at)} person={person} changeTags={changeTags} />
      </Section>
      {removed ? null : (
        <Section title="Role">
          {person.role === 'organizer' ? (
            <HandoverForm
              personId={id}
              isSelf={actor.id === id}
              saved={{ hosts, contactEmail, revision }}
              successors={await getSuccessors(actor, person)}
              action={stepDown}
            />
          ) : (
            <MakeOrganizerForm person={person} changeRole={changeRole} />
          )}
        </Section>
      )}
      <Section title="Name">
        <HideNameForm person={person} changeName={changeName} />
      </Section>
      <Section title={removed ? 'Unblock' : 'Block'}>
        <BlockPersonForm
          action={remove}
          personId={id}
          removed={removed !== null}
          self={actor.id === id}
          ahead={rsvps.filter(({ state }) => isActiveRsvp(state)).length}
        />
      </Section>
      {actor.id === id ? null : (
        <Section title="Erase their data">
          <p className="mb-4 max-w-[34rem]">
            If they ask you to delete their data, you can do it for them. They can come back later as a new member.
          </p>
          <ButtonLink href={paths.organizeErase(id)} variant="secondary">
            Erase their data
          </ButtonLink>
        </Section>
      )}
      <p className="mt-10">
        <TextLink href={paths.organizePeople()}>Back to all people</TextLink>
      </p>
    </Page>
  )
}
