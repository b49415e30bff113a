import { ChevronRight } from 'lucide'
import type { ReactNode } from 'react'
import { Avatars } from '#components/ui/avatar.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { GuestFigures } from './guest-figures.ts'

/** The numbers of an event's guests, as a link to their list. */
export function OverviewGuests({ eventId, guests }: { eventId: string; guests: GuestFigures }): ReactNode {
  return (
    <section className="border-line border-y py-3">
      <h2 className="text-lead">
        <TextLink href={paths.organizeGuests(eventId)} className="touch flex items-center gap-2">
          <span className="me-auto">{guests.seats.join(' · ')}</span>
          <Avatars names={guests.names} most={5} total={0} size="small" />
          <Icon of={ChevronRight} size={18} />
        </TextLink>
      </h2>
      {guests.others.length > 0 ? <p className="fact mt-1 text-muted">{guests.others.join(' · ')}</p> : null}
    </section>
  )
}
