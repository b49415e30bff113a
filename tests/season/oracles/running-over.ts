import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { labelOf, overAt, type StoredEvent } from '#tests/season/world'
import { hour } from '#tests/support/community/factories'

/** A board that is running at the planned end keeps its event live until it closes or has notes, for an hour at most. */
export function* runningOver({ world, earlier }: Evidence): Iterable<Breach> {
  for (const event of world.events) {
    const before = earlier.find(({ id }) => id === event.id)
    if (!isOverAtRight(event, before ?? event, world.time))
      yield new Breach(
        'Running over: an event is over at the right time',
        `${labelOf(event)}: ${event.overAt.toJSON()}`,
      )
  }
}

function isOverAtRight(event: StoredEvent, before: StoredEvent, stepBegan: number): boolean {
  const { board, startsAt, endsAt } = event
  const stored = overAt(event)
  const end = endsAt.getTime()
  const closedAt = board?.closedAt
  const hasNotes = event.notes?.status === 'published'
  if (closedAt && closedAt >= startsAt && closedAt < endsAt) return stored === +closedAt

  const isClosingTakenBack = Number(before.board?.closedAt) === overAt(before) && board?.stage === 'running'
  if (isClosingTakenBack && stepBegan < end + hour && event.status === 'published' && !hasNotes)
    return stored === end + hour

  const wasOver = overAt(before) <= stepBegan
  if (end <= stepBegan && end === +before.endsAt) {
    if (wasOver) return stored === Math.max(end, overAt(before))
    return closedAt || hasNotes ? stepBegan <= stored && stored <= Date.now() : stored === end + hour
  }

  if (end <= stepBegan && wasOver) return stored === end
  if (event.status !== 'published' || board?.stage !== 'running' || hasNotes) return stored === end

  return stored === end + hour
}
