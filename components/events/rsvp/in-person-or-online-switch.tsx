import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { SeatMode } from '#lib/events/schema'
import { isFull } from '#lib/events/seats/view'
import { type EventPageView, modeLabel } from '#lib/events/view'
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
  const seated = mine.state === 'going'
  if (wanted)
    return (
      <InPersonOrOnlineSwitchForm
        token={token}
        mode={mode}
        text={`You’re joining ${modeLabel(mode)}, and you’re #${place ?? 1} on the waitlist to join ${modeLabel(wanted)}. You keep your seat until then.`}
        button={`Stay ${modeLabel(mode)}`}
      />
    )
  const currentSeatText = seated ? `You’re joining ${modeLabel(mode)}.` : `You’re waiting for an ${mode} seat.`
  const full = isFull(pools[other]) || pools[other].waiting > 0
  if (!full)
    return (
      <InPersonOrOnlineSwitchForm
        token={token}
        mode={other}
        text={currentSeatText}
        button={`Switch to ${modeLabel(other)}`}
      />
    )
  const consequenceText = seated
    ? t('You’d keep your seat until you get one.')
    : t('You’d go to the end of that waitlist.')
  return (
    <InPersonOrOnlineSwitchForm
      token={token}
      mode={other}
      wait
      text={`${currentSeatText} All ${other} seats are taken. ${consequenceText}`}
      button={`Join the ${other} waitlist`}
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
