import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { mayEditEvents } from '#domains/events/policy'
import type { EventPageView } from '#domains/events/view'
import type { Actor } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { actor: Actor; event: Pick<EventPageView, 'id' | 'moderates'>; past: boolean }

/** The link by an event's title that leads into Organize. Moderators can't edit the event, so theirs opens the guest list. */
export function OrganizeEventLink({ actor, event, past }: Props): ReactNode {
  if (mayEditEvents(actor))
    return (
      <ButtonLink href={paths.organizeEvent(event.id)} variant="secondary" size="small">
        {t('Manage event')}
      </ButtonLink>
    )
  if (!event.moderates) return null

  return (
    <ButtonLink href={paths.organizeGuests(event.id)} variant="secondary" size="small">
      {past ? t('See who RSVP’d') : t('See who’s going')}
    </ButtonLink>
  )
}
