import * as fc from 'fast-check'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { hasStarted, isJoinOpen } from '#tests/season/meetings'
import { advance, settle, step } from '#tests/season/step'
import { isOver, type World } from '#tests/season/world'
import { hour } from '#tests/support/community/factories'

/** Starts the worker, with the tasks that it runs by the clock. */
async function catchUp(world: World): Promise<void> {
  const attempt = { attempt: 1, last: false }
  world.workerRuns = true
  await workers['extend-series']({}, attempt)
  await settle(world)
  await workers['remind-guests']({}, attempt)
  await workers['release-mails']({}, attempt)
  await workers['close-boards-left-open']({}, attempt)
  await workers['clean-up']({}, attempt)
  world.remindedAt = world.time
}

/** Lets time pass. A running worker does each job at its time. */
export async function waitUntil(world: World, end: number): Promise<void> {
  while (world.workerRuns) {
    const [job] = await db().$queryRaw<
      { at: Date | null }[]
    >`SELECT min(run_at) AS at FROM graphile_worker._private_jobs`
    if (!job?.at || job.at.getTime() >= end) break
    await advance(world, job.at.getTime() + 1)
    await settle(world)
  }
  await advance(world, end)
  if (world.workerRuns) await catchUp(world)
}

const approach = (words: string, ...hours: number[]) =>
  step(words, { hoursToStart: fc.constantFrom(...hours) }, async ({ world }, { hoursToStart }) => {
    const end = Number(world.events.find((event) => !isOver(event))?.startsAt) - hoursToStart * hour
    return end > world.time ? ok(await waitUntil(world, end)) : null
  })

export const lastDay = approach('The next event comes near', 22.5, 22.5, 5.5, 1.5)

export const lastHours = approach('The next event starts within 2 hours', 1.5)

export const joinOpens = step('The next published event starts in 14 minutes', {}, async ({ world }) => {
  const event = world.events.find((one) => one.status === 'published' && !isOver(one))
  return event && !isJoinOpen(event) ? ok(await waitUntil(world, event.startsAt.getTime() - 14 * 60_000)) : null
})

/** Late enough for anyone to take over as moderator. */
export const meetingStarts = step('The next published event has started', {}, async ({ world }) => {
  const event = world.events.find((one) => one.status === 'published' && !isOver(one))
  return event && !hasStarted(event) ? ok(await waitUntil(world, event.startsAt.getTime() + 4 * 60_000)) : null
})

const passEnd = (...hoursLater: number[]) =>
  step(
    'The planned end of EVENT passes',
    { hours: fc.constantFrom(...hoursLater) },
    async ({ world, event }, { hours }) => {
      const end = event.endsAt.getTime() + hours * hour
      return hasStarted(event) && end > world.time ? ok(await waitUntil(world, end)) : null
    },
  )

export const meetingEnds = passEnd(1, 3, 30)

/** Too soon for a board that is left open to close by itself. */
export const meetingJustEnds = passEnd(1, 2, 2.5)

export const wait = step('Time passes', { hours: fc.constantFrom(1, 5, 50) }, async ({ world }, { hours }) =>
  ok(await waitUntil(world, world.time + hours * hour)),
)

export const outage = step(
  'The site is down, and starts again',
  { hours: fc.constantFrom(5, 48) },
  async ({ world }, { hours }) => {
    await advance(world, world.time + hours * hour)
    return ok(await catchUp(world))
  },
)

export const stopWorker = step('The worker stops', {}, async ({ world }) => {
  world.workerRuns = false
  return ok(null)
})

export const startWorker = step('The worker starts', {}, async ({ world }) => ok(await catchUp(world)))
