import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { Avatar } from '#components/ui/avatar.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { guestDisplayName, type ManagedGuest } from '#domains/events/guests/view'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { modeLabel } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { ApproveForm } from './approve-form.tsx'

type Props = {
  event: Pick<ManagedEvent, 'id'>
  guests: readonly ManagedGuest[]
  /** All who await approval, including those not in `guests`. */
  total: { rsvps: number; people: number }
  approve: FormAction | null
}

/** The RSVPs that an organizer still has to approve, oldest first. Read-only if `approve` is null. */
export function RsvpsAwaitingApproval({ event, guests, total, approve }: Props): ReactNode {
  if (guests.length === 0) return null
  return (
    <Section title={t('{count, plural, one {# person} other {# people}} to approve', { count: total.people })}>
      {approve && guests.length > 1 ? (
        <SingleButtonForm
          action={approve}
          fields={{ id: event.id, personId: guests.map(({ id }) => id).join(' ') }}
          className="mb-5"
        >
          <SubmitButton size="small">
            {total.rsvps > guests.length ? t('Approve these {count}', { count: guests.length }) : t('Approve all')}
          </SubmitButton>
        </SingleButtonForm>
      ) : null}
      <ul className="mb-10 max-w-[46rem] border-line border-t">
        {guests.map(({ id, mode, plusOnes, answers, heldTopics, ...who }) => (
          <li
            key={id}
            className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2 border-line border-b py-4"
          >
            <Avatar name={who.name} />
            <span className="min-w-0 flex-1 basis-56">
              <span dir="auto" className="block font-semibold wrap-anywhere">
                {guestDisplayName(who)}
              </span>
              <span className="block text-fine text-muted wrap-anywhere">
                {[
                  who.email,
                  mode && modeLabel(mode),
                  plusOnes > 0 && t('brings {count, plural, one {# person} other {# people}}', { count: plusOnes }),
                ]
                  .filter(Boolean)
                  .join(', ')}
              </span>
              {[...answers, ...heldTopics.map((answer) => ({ question: t('Topic:'), answer }))].map(
                ({ question, answer }) => (
                  <span key={question + answer} dir="auto" className="block text-fine wrap-anywhere">
                    <span className="text-muted">{question}</span> {answer}
                  </span>
                ),
              )}
            </span>
            {approve ? (
              <span className="flex flex-wrap gap-3">
                <ApproveForm
                  action={approve}
                  eventId={event.id}
                  personId={id}
                  name={guestDisplayName(who)}
                  isMain={guests.length === 1}
                />
                <ButtonLink href={paths.organizeGuests(event.id, { remove: id })} variant="secondary" size="small">
                  {tRich('Decline <hidden>{name}</hidden>', {
                    name: guestDisplayName(who),
                    hidden: <span className="sr-only" />,
                  })}
                </ButtonLink>
              </span>
            ) : null}
          </li>
        ))}
      </ul>
    </Section>
  )
}
