import { seriesName } from '#domains/events/recurrence/rules-titles'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { listSeriesForMember } from './store.ts'

/** The series of which a person is a regular. Empty unless the actor is an organizer. */
export async function getSeriesOfRegular(actor: Actor, personId: string): Promise<{ id: string; name: string }[]> {
  if (!isOrganizer(actor)) return []

  const series = await listSeriesForMember(personId)
  return series.filter(({ regular }) => regular).map(({ id, title }) => ({ id, name: seriesName(title) }))
}
