import { expect, it } from 'vitest'
import { takeSeriesBreak } from '#domains/events/breaks/commands'
import { endSeries } from '#domains/events/series/commands-end'
import { getWhatToPlan } from '#domains/organize/queries-what-to-plan'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, anEvent, day, fromNow, hour, valued } from '#tests/support/community/factories'

const daysAgo = (days: number) => ({ startsAt: fromNow(-days * day), endsAt: fromNow(-days * day + hour) })

it('starts from the last event that took place, unless a draft is coming', async () => {
  const olga = await aMember('Olga', 'organizer')
  await anEvent({ ...daysAgo(2), status: 'cancelled' })
  await anEvent({ ...daysAgo(1), status: 'draft' })
  expect(await getWhatToPlan(olga)).toEqual({ kind: 'first' })

  await anEvent(daysAgo(60))
  const last = await anEvent(daysAgo(30))
  expect(await getWhatToPlan(olga)).toMatchObject({ kind: 'copy', event: { id: last.id } })

  await anEvent({ ...daysAgo(-20), status: 'draft' })
  const draft = await anEvent({ status: 'draft' })
  expect(await getWhatToPlan(olga)).toMatchObject({ kind: 'draft', event: { id: draft.id } })
  expect(await getWhatToPlan(await aMember('Ana'))).toEqual({ kind: 'first' })
})

it('leads to a series on a break, not to its skipped dates, until it has ended', async () => {
  const { olga, id } = await threeEvents()
  const last = await anEvent(daysAgo(30))

  valued(await takeSeriesBreak(olga, id, {}))
  expect(await getWhatToPlan(olga)).toMatchObject({ kind: 'series', id, isOnBreak: true })

  valued(await endSeries(olga, id, { reason: '' }))
  expect(await getWhatToPlan(olga)).toMatchObject({ kind: 'copy', event: { id: last.id } })
})
