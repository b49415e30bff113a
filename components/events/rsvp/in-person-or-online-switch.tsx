import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { SeatMode } from '#domains/events/schema'
import { hasFreeSeats } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/**
 * Says whether a guest joins in person or online, with a button to switch. If the other kind of seat is full, the
 * button joins its waitlist instead, and a seated guest keeps their seat meanwhile.
 */
export function InPersonOrOnlineSwitch({ token, event }: { token: string; event: EventPageView }): ReactNode {
  const { mine, pools } = event
  if (!pools || !mine?.mode) return null
  const { mode, wanted, place } = mine
  const other = mode === 'online' ? 'in-person' : 'online'
  const texts = modeTexts(place ?? 1)
  const seated = mine.state === 'going'
  if (wanted)
    return (
      <InPersonOrOnlineSwitchForm
        token={token}
        mode={mode}
        text={texts[mode].waitingToSwitch}
        button={texts[mode].stay}
      />
    )
  const currentSeatText = seated ? texts[mode].seated : texts[mode].waiting
  const full = !hasFreeSeats(pools[other], 1 + mine.plusOnes)
  if (!full)
    return (
      <InPersonOrOnlineSwitchForm token={token} mode={other} text={currentSeatText} button={texts[other].switchTo} />
    )
  const consequenceText = seated
    ? t('You’d keep your seat until you get one.')
    : t('You’d go to the end of that waitlist.')
  return (
    <InPersonOrOnlineSwitchForm
      token={token}
      mode={other}
      wait
      text={`${currentSeatText} ${texts[other].full} ${consequenceText}`}
      button={texts[other].joinWaitlist}
    />
  )
}

function InPersonOrOnlineSwitchForm({
  token,
  mode,
  wait = false,
  text,
  button,
}: {
  token: string
  mode: SeatMode
  wait?: boolean
  text: string
  button: string
}): ReactNode {
  return (
    <form method="post" action={paths.api.rsvp(token)} className="grid gap-3">
      <input type="hidden" name="action" value="switch" />
      <input type="hidden" name="mode" value={mode} />
      {wait ? <input type="hidden" name="wait" value="yes" /> : null}
      <p>{text}</p>
      <SubmitButton variant="secondary" wide>
        {button}
      </SubmitButton>
    </form>
  )
}

const modeTexts = (place: number) => ({
  'in-person': {
    seated: t('You’re joining in person.'),
    waiting: t('You’re waiting for an in-person seat.'),
    waitingToSwitch: t(
      'You’re joining in person, and you’re #{place} on the waitlist to join online. You keep your seat until then.',
      { place },
    ),
    stay: t('Stay in person'),
    switchTo: t('Switch to in person'),
    full: t('All in-person seats are taken.'),
    joinWaitlist: t('Join the in-person waitlist'),
  },
  online: {
    seated: t('You’re joining online.'),
    waiting: t('You’re waiting for an online seat.'),
    waitingToSwitch: t(
      'You’re joining online, and you’re #{place} on the waitlist to join in person. You keep your seat until then.',
      { place },
    ),
    stay: t('Stay online'),
    switchTo: t('Switch to online'),
    full: t('All online seats are taken.'),
    joinWaitlist: t('Join the online waitlist'),
  },
})
