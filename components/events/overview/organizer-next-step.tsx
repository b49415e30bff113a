import type { ReactNode } from 'react'
import { countExpectedGuests } from '#components/events/guests/guest-counts.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { paths } from '#lib/paths'
import { hourMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

type Props = { event: ManagedEvent; edits: boolean; now: Date }
type Step = { text: string | null; button: string; href: string }

export function OrganizerNextStep(props: Props): ReactNode {
  const { text, button, href } = nextStepOf(props)

  return (
    <div className="grid justify-items-start gap-3">
      {text ? <p>{text}</p> : null}
      <ButtonLink href={href}>{button}</ButtonLink>
    </div>
  )
}

function nextStepOf({ event, edits, now }: Props): Step {
  const board = paths.board(event.slug)

  if (event.overAt <= now) {
    const text = event.hasNotes || event.hasSharedNotes ? null : t('Share what you learned.')
    return { text, button: t('Edit notes'), href: paths.organizeNotes(event.id) }
  }
  if (event.boardIsClosed)
    return { text: t('The board is closed, so no one can add topics.'), button: t('Reopen the board…'), href: board }
  if (edits && countExpectedGuests(event.parties).toApprove > 0)
    return {
      text: t('People are waiting for your approval.'),
      button: t('Review RSVPs'),
      href: paths.organizeGuests(event.id),
    }
  if (+event.startsAt - +now < 2 * hourMs)
    return { text: t('It’s time to run the event.'), button: t('Open the board'), href: board }

  return { text: t('See what people want to talk about.'), button: t('See the topics'), href: board }
}
