import { type ReactNode, useState } from 'react'
import { AutocompleteInput, type Suggestion } from '#components/ui/autocomplete-input.tsx'
import { type FieldProps, TextInput } from '#components/ui/field.tsx'
import { dayMs } from '#lib/time/lengths'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t, tIn } from '#lib/translation/t'
import { useEndFollowsStart } from './use-end-follows-start.ts'

type Props = {
  field: (name: string) => Pick<FieldProps, 'scope' | 'name' | 'errors'> & { defaultValue: string | undefined }
  zones: readonly Suggestion[]
  isNew?: boolean
  ofSeries?: boolean
}

/** Fields for date, times and time zone. Changing the zone keeps the local times. A past event needs no time. */
export function EventTimeFields({ field, zones, isNew = false, ofSeries = false }: Props): ReactNode {
  const [date, startTime, endTime] = [field(ofSeries ? 'from' : 'date'), field('startTime'), field('endTime')]
  const [typed, setTyped] = useState({
    date: date.defaultValue ?? '',
    startTime: startTime.defaultValue ?? '',
    endTime: endTime.defaultValue ?? '',
  })
  const { start, end, onStartChanged, onStartLeft, onEndChanged } = useEndFollowsStart()
  const changeStart = ({ target }: { target: HTMLInputElement }): void => {
    setTyped((before) => ({ ...before, startTime: target.value }))
    onStartChanged()
  }
  const changeEnd = ({ target }: { target: HTMLInputElement }): void => {
    setTyped((before) => ({ ...before, endTime: target.value }))
    onEndChanged()
  }
  const [isSuggested, setSuggested] = useState(isNew)
  const hours = { type: 'time', required: ofSeries, onInput: () => setSuggested(false) }
  /** Clears the prefilled times when a past date is picked, so that no one publishes a made-up time. */
  const changeDate = ({ target: { form, value } }: { target: HTMLInputElement }): void => {
    const isPast = value !== '' && new Date(`${value}T23:59`) < new Date()
    const times = (['startTime', 'endTime'] as const).map((name) => {
      const input = form?.elements.namedItem(name) as HTMLInputElement
      if (isSuggested && [input.defaultValue, ''].includes(input.value)) input.value = isPast ? '' : input.defaultValue
      return [name, input.value]
    })
    setTyped({ ...typed, ...Object.fromEntries(times), date: value })
  }
  const isOvernight = typed.endTime !== '' && typed.endTime < typed.startTime
  return (
    <div className="@container">
      <div className="grid grid-cols-2 items-start gap-4 @lg:grid-cols-[10.25rem_8.75rem_8.75rem_minmax(0,1fr)]">
        <div className="col-span-2 @lg:col-span-1">
          <TextInput
            {...date}
            onChange={changeDate}
            type="date"
            label={ofSeries ? tIn('date', 'From') : t('Date')}
            min="1900-01-01"
            max="2999-12-31"
            required
          />
        </div>
        <TextInput
          {...startTime}
          {...hours}
          ref={start}
          onBlur={onStartLeft}
          onChange={changeStart}
          hint={!typed.startTime && !ofSeries && t('A past event needs none.')}
          label={tIn('noun', 'Start')}
        />
        <TextInput
          {...endTime}
          {...hours}
          ref={end}
          onChange={changeEnd}
          hint={isOvernight && (ofSeries ? t('On the next day.') : endTimeHintOf(typed))}
          label={tIn('noun', 'End')}
        />
        <div className="col-span-2 @min-[42.5rem]:col-span-1">
          <AutocompleteInput
            {...field('timeZone')}
            label={t('Time zone')}
            hint={t('Type a city.')}
            options={zones}
            required
          />
        </div>
      </div>
    </div>
  )
}

export function endTimeHintOf({
  date,
  startTime,
  endTime,
}: {
  date: string
  startTime: string
  endTime: string
}): string {
  if (!startTime || !endTime || endTime >= startTime) return t('If it’s before the start, it’s the next day.')
  const start = new Date(`${date}T12:00:00Z`)
  if (Number.isNaN(start.getTime())) return t('The next day.')
  return t('The next day, {day}.', { day: formatLocalMonthAndDay(new Date(start.getTime() + dayMs)) })
}
