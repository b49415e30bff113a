import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { TimeboxCommand } from '#domains/board/rules/timebox'

/** The current topic, timebox and clock, as someone sees them. */
export type OnNow = { current: { topicId: Id; timebox: { id: Id } } | null; clock: { id: Id } | null }

type Named = 'timeboxId' | 'topicId' | 'clockId'

/** Commands about the current topic, timebox or clock, with the field that names it. */
export const AIMS = {
  ...{ 'pause-timebox': 'timeboxId', 'resume-timebox': 'timeboxId', 'extend-timebox': 'timeboxId' },
  ...{ 'end-timebox': 'timeboxId', 'continue-topic': 'timeboxId', 'finish-topic': 'timeboxId' },
  ...{ 'next-topic': 'timeboxId', 'hold-outcome': 'timeboxId', thumb: 'timeboxId' },
  ...{ 'raise-hand': 'topicId', 'lower-hand': 'topicId', 'call-on': 'topicId' },
  'stop-clock': 'clockId',
} as const satisfies Record<TimeboxCommand['type'], 'timeboxId'> & Partial<Record<BoardCommand['type'], Named>>

/** A command without the field that names the current topic, timebox or clock. */
export type Aimed<C> = C extends { type: keyof typeof AIMS } ? Omit<C, Named> & Partial<Pick<C, Named & keyof C>> : C

/** Fills that field in. Uses `none` if there is no current one. */
export function aimsOf(
  type: string,
  { current, clock }: OnNow,
  none: Record<Named, Id> = { timeboxId: 'none', topicId: 'none', clockId: 'none' },
): Partial<Record<Named, Id>> {
  const named = (AIMS as Partial<Record<string, Named>>)[type]
  const here = { timeboxId: current?.timebox.id, topicId: current?.topicId, clockId: clock?.id }
  return named ? { [named]: here[named] ?? none[named] } : {}
}
