import type { ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { freeSeatCount } from '#domains/events/seats-and-waitlist/view'
import type { EventView } from '#domains/events/view'
import { t } from '#lib/translation/t'

type Props = {
  /** The maximum number of plus-ones. */
  most: number
  /** For a new RSVP: the event's seats, to mark the group sizes that would go on the waitlist. */
  seats?: Pick<EventView, 'going' | 'capacity' | 'offered' | 'pools'>
  scope?: string
  chosen?: number | string | undefined
  errors?: string[] | undefined
}

export function PlusOnesField({ most, seats, scope, chosen, errors }: Props): ReactNode {
  if (most === 0) return null
  const pools = seats?.pools ? Object.values(seats.pools) : [seats]
  const free = Math.max(...pools.map((pool) => (pool && freeSeatCount(pool)) ?? Number.POSITIVE_INFINITY))
  return (
    <Select scope={scope} name="plusOnes" label={t('Who’s coming?')} defaultValue={chosen ?? 0} errors={errors}>
      {Array.from({ length: most + 1 }, (_, count) => count).map((count) => (
        <option key={count} value={count}>
          {plusOnesLabel(count) + (free > 0 && count >= free ? ` (${t('waitlist')})` : '')}
        </option>
      ))}
    </Select>
  )
}

export const plusOnesLabel = (count: number) =>
  count === 0 ? t('Just me') : t('Me and {count, plural, one {# guest} other {# guests}}', { count })
