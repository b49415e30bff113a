import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { freedSeatPolicyOf } from '#domains/events/seats-and-waitlist/rules'
import type { EventPageView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { token: string; event: EventPageView; isMainButton: boolean }

/** Gives a guest an online seat, and says what becomes of their seat in the room, or their place on its waitlist. */
export function JoinOnlineInstead({ token, event, isMainButton }: Props): ReactNode {
  return (
    <form id="online" method="post" action={paths.api.rsvp(token)} className="grid scroll-mt-96 gap-2">
      <input type="hidden" name="action" value="switch" />
      <input type="hidden" name="mode" value="online" />
      {event.mine?.state === 'going' ? null : <input type="hidden" name="keepPlace" value="yes" />}
      <SubmitButton variant={isMainButton ? 'primary' : 'secondary'} wide aria-describedby="online-hint">
        {t('Join online instead')}
      </SubmitButton>
      <p id="online-hint" className="text-fine text-muted">
        {consequenceText(event)}
      </p>
    </form>
  )
}

function consequenceText({ mine, startsAt }: EventPageView): string {
  if (mine?.state === 'offered') return t('You can still accept the seat in the room.')
  if (mine?.state === 'going')
    return t('You give up {count, plural, one {your seat} other {your # seats}} in the room.', {
      count: 1 + mine.plusOnes,
    })

  const keepsPlace = t('You keep your place on the waitlist.')
  if (freedSeatPolicyOf(new Date(startsAt), new Date()) !== 'given') return keepsPlace

  return `${keepsPlace} ${t('If a seat in the room opens up for you over a day ahead, it replaces your online seat.')}`
}
