import type { Choices } from '#domains/events/changes/schema'
import { editEvent } from '#domains/events/edit/commands'
import { toEditableEvent } from '#domains/events/edit/view'
import { eventBody } from '#domains/events/schema'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { reused } from '#tests/integration/support/reused'
import { aMember, day, fromNow, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

type Typed = Parameters<typeof seriesInput>[0]

const aSeries = reused(async (typed: Typed) => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesInput(typed)))
  const events = await db().event.findMany({ where: { seriesId: id }, orderBy: { date: 'asc' } })
  const [first = '', second = ''] = events.map((event) => event.id)
  return { olga, id, first, second }
})

/** A series with events on January 8, February 12 and March 12, 2099, and ways to edit it and them. */
export async function threeEvents(typed: Typed = {}) {
  const { olga, id, first, second } = await aSeries(typed)
  const requestFor = async (eventId: string, change: object) => {
    const event = await db().event.findUniqueOrThrow({ where: { id: eventId } })
    const input = eventBody.parse({ ...toEditableEvent(event), ...change })
    return { action: 'edit', revision: event.revision, input } as const
  }
  const editOne = async (eventId: string, change: object, choices?: Choices) => {
    const { revision, input } = await requestFor(eventId, change)
    valued(await editEvent(olga, eventId, revision, input, choices))
  }
  const editAll = async (change: Typed, choices?: Choices) => {
    const { revision } = await db().series.findUniqueOrThrow({ where: { id } })
    valued(await editSeries(olga, id, revision, seriesInput({ ...typed, ...change }), choices))
  }
  return { olga, id, first, second, requestFor, editOne, editAll }
}

/** Someone without an account who subscribed yesterday. */
export function aSubscriber(name: string) {
  const agreed = { source: 'home', askedAt: fromNow(-day), confirmedAt: fromNow(-day) }
  return db().subscription.create({ data: { id: newId(), email: `${name}@example.org`, ...agreed } })
}

/** The published events in order, such as "#07 01-08". */
export async function numberedDates(): Promise<string[]> {
  const events = await db().event.findMany({ where: { status: 'published' }, orderBy: { date: 'asc' } })
  return events.map(({ title, date }) => `${title.slice(-3)} ${date.slice(5)}`)
}
