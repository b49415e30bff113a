import type { ReactNode } from 'react'
import { offersWaitlist, seatOfferLabel } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'
import { InPersonOrOnlineField } from './in-person-or-online-field.tsx'
import { PlusOnesField } from './plus-ones-field.tsx'
import { QuestionFields } from './question-fields.tsx'

export function rsvpButtonLabel(event: EventPageView): string {
  return event.approves || offersWaitlist(event) ? seatOfferLabel(event) : t('Save my seat')
}

/** The fields that an event adds to a new RSVP: in person or online, plus-ones, and questions. Often there are none. */
export function ExtraRsvpFields({ event, draft }: { event: EventPageView; draft: Draft | null }): ReactNode {
  const errors = draft?.failure?.fields
  return (
    <>
      {event.pools ? (
        <InPersonOrOnlineField pools={event.pools} scope="rsvp" chosen={draft?.values.mode} errors={errors?.mode} />
      ) : null}
      <PlusOnesField
        most={event.plusOnes}
        seats={event}
        scope="rsvp"
        chosen={draft?.values.plusOnes}
        errors={errors?.plusOnes}
      />
      <QuestionFields questions={event.questions} scope="rsvp" draft={draft} />
    </>
  )
}
