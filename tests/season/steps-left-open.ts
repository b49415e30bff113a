import { closeBoardForNotes } from '#domains/notes/editing/commands-close-board'
import { ok } from '#lib/result'
import { hasStarted } from '#tests/season/meetings'
import { settle, userStep } from '#tests/season/step'
import { waitUntil } from '#tests/season/steps-time'
import { actorOf } from '#tests/season/users'
import { hour } from '#tests/support/community/factories'

// A board that no one closes on its page.

export const runOver = userStep('EVENT runs 12 minutes over', ['organizer'], {}, async ({ world, event }) => {
  const late = event.endsAt.getTime() + hour / 5
  if (!hasStarted(event) || event.board?.phase !== 'discussing' || late <= world.time) return null

  return ok(await waitUntil(world, late))
})

export const forget = userStep(
  'No one closes the board of EVENT, and it closes by itself',
  ['organizer'],
  {},
  async ({ world, event }) => {
    if (!hasStarted(event) || event.board?.phase !== 'discussing' || !world.workerRuns) return null

    // The first wait ends too early, which the oracle `leftOpen` checks.
    const due = Math.max(event.endsAt.getTime() + 3 * hour, world.time + hour)
    await waitUntil(world, due - hour / 4)
    await settle(world)
    await waitUntil(world, due + hour / 4)
    return ok(null)
  },
)

export const closeForNotes = userStep(
  'PERSON closes the board of EVENT on the page of its notes',
  ['moderator', 'organizer'],
  {},
  async ({ user, event }) => (event.board?.stage === 'running' ? closeBoardForNotes(actorOf(user), event.id) : null),
)

/** The oracle `offered` then checks that the board rests. */
export const holdOnPaper = userStep(
  'EVENT is held on paper, and a day passes',
  ['stranger'],
  {},
  async ({ world, event }) =>
    hasStarted(event) ? ok(await waitUntil(world, Math.max(world.time, +event.endsAt) + 26 * hour)) : null,
)
