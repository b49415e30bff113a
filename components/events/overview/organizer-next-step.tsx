import type { ReactNode } from 'react'
import { countExpectedGuests } from '#components/events/guests/guest-counts.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { paths } from '#lib/paths'
import { hourMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

export function OrganizerNextStep({
  event,
  edits,
  now,
}: {
  event: ManagedEvent
  edits: boolean
  now: Date
}): ReactNode {
  const { toApprove } = countExpectedGuests(event.parties)
  const isSoon = +event.startsAt - +now < 2 * hourMs
  const [text, button, href] =
    event.overAt <= now
      ? [t('Share what you learned.'), t('Edit notes'), paths.organizeNotes(event.id)]
      : event.boardIsClosed
        ? [t('The board is closed, so no one can add topics.'), t('Reopen the board…'), paths.board(event.slug)]
        : edits && toApprove > 0
          ? [t('People are waiting for your approval.'), t('Review RSVPs'), paths.organizeGuests(event.id)]
          : isSoon
            ? [t('It’s time to run the event.'), t('Open the board'), paths.board(event.slug)]
            : [t('See what people want to talk about.'), t('See the topics'), paths.board(event.slug)]
  return (
    <div className="grid justify-items-start gap-3">
      <p>{text}</p>
      <ButtonLink href={href}>{button}</ButtonLink>
    </div>
  )
}
