import type { FormValues } from '#components/organize/form-state.ts'
import { monthlyPatternOf, type Pattern, repeats } from '#domains/events/recurrence/rules'

// The "Repeats" values of the new-event form. The browser loads this file, so it must not import Zod.

export const seriesDefaults: FormValues = { ahead: '3', publishes: 'true', inviteDays: '14' }

/** Whether the new-event form is set to repeat, which creates a series. */
export const isRepeating = ({ repeats: chosen = 'never' }: FormValues): boolean => chosen !== 'never'

/** The repeat pattern chosen in the new-event form. Its date determines the weekday and the week of the month. */
export function repeatPatternOfForm({ repeats: chosen, date = '' }: FormValues): Pick<Pattern, 'repeat' | 'weekday'> {
  const monthly = monthlyPatternOf(date)
  return { ...monthly, repeat: repeats.find((one) => one === chosen) ?? monthly.repeat }
}
