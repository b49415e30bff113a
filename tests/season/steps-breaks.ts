import * as fc from 'fast-check'
import { POST as answerRoute } from '#app/api/still-meeting/[token]/route'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { stillMeetingToken } from '#domains/events/breaks/still-meeting-link'
import { publishEvent, unpublishEvent } from '#domains/events/edit/commands'
import { patternOf } from '#domains/events/recurrence/rules'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { settle, userStep } from '#tests/season/step'
import { waitUntil } from '#tests/season/steps-time'
import { labelOf, type World } from '#tests/season/world'
import { day, hour, valued } from '#tests/support/community/factories'

// A group that pauses, calls a date off in its chat, or falls silent.

const openDatesOf = (world: World) =>
  world.events.filter(
    ({ seriesDate, status, startsAt }) => seriesDate && status === 'published' && +startsAt > world.time,
  )

/** A series with an end may run out of dates before it falls quiet. `invariants.ts` checks that it gets none after the end. */
async function hasEnd({ seriesId }: World): Promise<boolean> {
  const { rule } = await db().series.findUniqueOrThrow({ where: { id: seriesId } })
  return patternOf(rule).until !== null
}

export const takeBreak = userStep(
  'PERSON takes a break for some days',
  ['organizer'],
  { days: fc.constantFrom(1, 9) },
  async ({ world }, { days }) => {
    const count = world.events.length
    world.choices = { emailInvited: true }
    valued(await takeSeriesBreak(world.organizer, world.seriesId, world.choices))
    await settle(world)
    await waitUntil(world, world.time + days * day)

    const [open] = openDatesOf(world)
    if (open || world.events.length > count)
      throw new Breach('A break has no dates', open ? labelOf(open) : 'one was added')
    return ok(null)
  },
)

export const resume = userStep('PERSON resumes the series', ['organizer'], {}, async ({ world }) => {
  valued(await resumeSeries(world.organizer, world.seriesId))
  await settle(world)

  if (openDatesOf(world).length === 0 && !(await hasEnd(world)))
    throw new Breach('Resume brings dates', 'there is none')
  return ok(null)
})

const dayIn = (world: World, days: number) => new Date(world.time + days * day).toISOString().slice(0, 10)

export const planBreak = userStep(
  'PERSON plans a break with days, and then shortens it',
  ['organizer'],
  {},
  async ({ world }) => {
    if (await hasEnd(world)) return null

    const from = dayIn(world, 20)
    world.choices = { emailInvited: true }

    for (const backOn of [dayIn(world, 80), dayIn(world, 50)]) {
      valued(await takeSeriesBreak(world.organizer, world.seriesId, { ...world.choices, from, backOn }))
      await settle(world)

      const open = openDatesOf(world)
      if (open.length < 3 || open.some(({ date }) => date >= from && date < backOn))
        throw new Breach('A break with days leaves out only the dates in between', open.map(labelOf).join())
      if (new Set(open.map(({ title }) => title)).size < open.length)
        throw new Breach('No two dates share a number', open.map(({ title }) => title).join())
    }
    return ok(null)
  },
)

export const didNotHappen = userStep(
  'No one comes to the next date, and PERSON says that it didn’t happen',
  ['organizer'],
  { undoes: fc.boolean() },
  async ({ world }, { undoes }) => {
    const event = openDatesOf(world).find(({ board, notes }) => !board && !notes)
    // After 90 days, the series could fall quiet before `fallSilent` looks for its email.
    if (!event || +event.endsAt > world.time + 89 * day) return null

    await waitUntil(world, +event.endsAt + hour)
    await settle(world)
    const mails = await db().outgoingMail.count()
    valued(await unpublishEvent(world.organizer, event.id))
    await settle(world)
    if (undoes) valued(await publishEvent(world.organizer, event.id))
    await settle(world)

    if ((await db().outgoingMail.count()) > mails)
      throw new Breach('“It didn’t happen” and its undoing email no one', labelOf(event))
    return ok(null)
  },
)

export const fallSilent = userStep(
  'No one looks after the site for months, then PERSON answers its question',
  ['organizer'],
  { answer: fc.constantFrom('carry-on', 'take-break') },
  async ({ world, user }, { answer }) => {
    if (await hasEnd(world)) return null

    await waitUntil(world, world.time + 45 * day)
    await settle(world)
    await waitUntil(world, world.time + 46 * day)
    await settle(world)

    const [events, announcements] = [world.events.map(({ status }) => status).join(), await db().announcement.count()]
    for (const _week of [1, 2, 3]) await waitUntil(world, world.time + 7 * day)
    await settle(world)
    if (world.events.map(({ status }) => status).join() !== events || (await db().announcement.count()) > announcements)
      throw new Breach('A quiet series adds, cancels and invites to nothing', events)

    const asked = await db().outgoingMail.count({
      where: { kind: 'series-quiet', recipient: world.organizer.email, sentAt: { not: null } },
    })
    const { quietSince } = await db().series.findUniqueOrThrow({ where: { id: world.seriesId } })
    if (asked !== 1 || !quietSince) throw new Breach('A quiet series asks once', `${asked} emails`)

    world.choices = { emailInvited: true }
    return post(
      user,
      answerRoute,
      { token: stillMeetingToken(world.seriesId, quietSince, world.organizer) },
      { answer },
    )
  },
)
