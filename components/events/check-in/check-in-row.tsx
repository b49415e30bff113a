import { ChevronDown } from 'lucide'
import type { MouseEvent, ReactNode } from 'react'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { type CheckInRow, checkInButtonLabel, checkInStatusText } from '#domains/events/check-in/view'
import { guestDisplayName, stayedHomeText } from '#domains/events/guests/view'
import { t } from '#lib/translation/t'

/** How long a button ignores presses after it changed between Check in and Undo. */
const ignorePressesMs = 500

type Props = { guest: CheckInRow; isOrganizer: boolean; onPress: () => void }

type RowProps = Props & { onCount: (plusOnesHere: number) => void; children?: ReactNode }

/** A guest and their button, with `children` before it. The row has the same height in every state, so that a change moves no other row. */
export function CheckInListRow({ guest, isOrganizer, onPress, onCount, children }: RowProps): ReactNode {
  const status = checkInStatusText(guest)

  return (
    <li className="grid grid-cols-[minmax(0,1fr)_minmax(8.5rem,auto)] grid-rows-[minmax(3rem,auto)] items-center gap-2 border-b border-line pb-2">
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
      {guest.plusOnes > 0 ? <PlusOnesHere guest={guest} onCount={onCount} /> : null}
    </li>
  )
}

function PlusOnesHere({ guest, onCount }: Pick<RowProps, 'guest' | 'onCount'>): ReactNode {
  const { plusOnes, plusOnesHere, checkedIn } = guest

  return (
    <span className="select col-span-2 max-w-full justify-self-end print:hidden">
      <select
        className="input"
        aria-label={t('Plus-ones of {name}', { name: guestDisplayName(guest) })}
        disabled={!checkedIn}
        value={checkedIn ? plusOnes - plusOnesHere : 0}
        onChange={(event) => onCount(plusOnes - Number(event.currentTarget.value))}
      >
        <option value={0}>
          {t('With {count, plural, one {# plus-one} other {# plus-ones}}', { count: plusOnes })}
        </option>
        {Array.from({ length: plusOnes }, (_, at) => at + 1).map((count) => (
          <option key={count} value={count}>
            {stayedHomeText(count)}
          </option>
        ))}
      </select>
      <Icon of={ChevronDown} />
    </span>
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
