import type { MouseEvent, ReactNode } from 'react'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { type CheckInRow, checkInButtonLabel, checkInStatusText } from '#domains/events/check-in/view'
import { guestDisplayName } from '#domains/events/guests/view'
import { t } from '#lib/translation/t'

/** How long a button ignores presses after it changed between Check in and Undo. */
const ignorePressesMs = 500

type Props = { guest: CheckInRow; isOrganizer: boolean; onPress: () => void }

/** A guest and their button, with `children` before it. The row has the same height in every state, so that a change moves no other row. */
export function CheckInListRow({ guest, isOrganizer, onPress, children }: Props & { children?: ReactNode }): ReactNode {
  const status = checkInStatusText(guest)

  return (
    <li className="grid min-h-14 grid-cols-[minmax(0,1fr)_minmax(8.5rem,auto)] items-center gap-2 border-b border-line pb-2">
      <WithAvatar name={guest.name}>
        <span className={status ? 'block' : 'block py-2.5'}>
          <bdi>{guestDisplayName(guest)}</bdi>
        </span>
        {status ? <span className="block truncate font-normal text-fine/5 text-muted">{status}</span> : null}
      </WithAvatar>
      <div className={children ? 'flex gap-2' : 'grid'}>
        {children}
        {guest.gone ? null : <CheckInButton guest={guest} isOrganizer={isOrganizer} onPress={onPress} />}
      </div>
    </li>
  )
}

function CheckInButton({ guest, isOrganizer, onPress }: Props): ReactNode {
  const hasJustChanged = useJustChanged(guest.checkedIn, ignorePressesMs)
  const label = checkInButtonLabel(guest, isOrganizer)
  if (!label)
    return isOrganizer ? null : <span className="text-center text-fine text-muted">{t('Ask an organizer')}</span>

  // Not every browser counts taps in `detail`. The time also covers another host who checks in the same guest.
  const press = (event: MouseEvent) => {
    if (event.detail < 2 && !hasJustChanged) onPress()
  }

  // Only the guests who are still expected get the large button, so that they stand out.
  const isExpected = guest.state === 'going' && !guest.came

  return (
    <Button
      variant="secondary"
      size={isExpected ? 'medium' : 'small'}
      className={cx('whitespace-nowrap', !isExpected && 'justify-self-end')}
      aria-label={`${label} ${guestDisplayName(guest)}`}
      onClick={press}
    >
      {label}
    </Button>
  )
}
