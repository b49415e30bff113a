import { boardCommand } from '#domains/board/model/schema'
import type { BoardPage } from '#domains/board/queries'
import { runCommandBatch } from '#domains/board/write/run-batch'
import { runTransactionOrRollBack } from '#lib/db/client'
import { newId } from '#lib/ids'
import { fail, type Result } from '#lib/result'
import type { Order } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { claimOf } from '#tests/season/browser'
import type { Evidence } from '#tests/season/check'
import { isClosed } from '#tests/season/meetings'
import { boardsIn } from '#tests/season/readings'
import { standingOf } from '#tests/season/standing'
import { isAppointed, type User } from '#tests/season/users'
import { isHidden } from '#tests/season/who-may-see'
import { isOver, labelOf, type StoredEvent, type World } from '#tests/season/world'
import { day } from '#tests/support/community/factories'

type Viewer = { world: World; user: User; event: StoredEvent; page: BoardPage }

/** What a board shows a button for, or the manual promises. Each returns its command, if it is offered to this viewer. */
const offers: Record<string, (viewer: Viewer) => Order | false> = {
  'add a takeaway': (viewer) => {
    const { event, page } = viewer
    const own = page.me?.takeaway?.text
    // Once the notes have readers, its author may only be able to take it back.
    if (own && event.notes?.hasReaders) return !isHidden(event, own) && { type: 'remove-takeaway' }

    return writesTakeaways(viewer) && !isHidden(event, own) && { type: 'set-takeaway', text: 'Tea' }
  },
  'answer for a topic': (viewer) => {
    const topic = viewer.page.topics.find(({ status, hidden }) => status === 'discussed' && !hidden)
    return (
      writesTakeaways(viewer) && topic !== undefined && { type: 'add-topic-takeaway', topicId: topic.id, text: 'Tea' }
    )
  },
  'finish a note after closing': (viewer) => {
    const [topic] = viewer.page.topics
    return (
      writesTakeaways(viewer) &&
      topic !== undefined && { type: 'add-line', kind: 'decision', topicId: topic.id, text: 'Tea' }
    )
  },
  rate: (viewer) => cameAndClosed(viewer, 7 * day) && { type: 'rate', value: 3 },
  vote: ({ page: { me, voting, topics } }) => {
    const topic = topics.find(({ id, status, hidden }) => status === 'open' && !hidden && !me?.votes.includes(id))
    return voting && me !== null && me.votesLeft > 0 && topic !== undefined && { type: 'vote', topicId: topic.id }
  },
  'correct their name': ({ page: { me, people } }) =>
    me?.guest === true &&
    !me.removed &&
    people.some(({ id, hidden }) => id === me.id && !hidden) && {
      type: 'change-name',
      name: 'Tea',
    },
  // Last, since others need the closed board.
  'undo the closing': ({ user, event, page: { undoable, acts } }) =>
    isAppointed(event, user) &&
    undoable !== null &&
    isLastAct(acts, undoable, 'phase-closed') && { type: 'undo', actId: undoable },
  'reopen the board': ({ user, event, page: { undoable, acts } }) =>
    isAppointed(event, user) && isClosed(event) && !isLastAct(acts, undoable, 'phase-closed') && { type: 'reopen' },
}

const isLastAct = (acts: BoardPage['acts'], undoable: string | null, kind: string) =>
  acts.some((act) => act.id === undoable && act.kind === kind)

/** Whether the viewer took part, and the board ended the meeting less than so many ms ago. */
function cameAndClosed({ world, user, event }: Viewer, ms: number): boolean {
  return (
    standingOf(world, event, user).tookPart &&
    isClosed(event) &&
    isOver(event) &&
    Date.now() < Number(event.board?.closedAt) + ms - 60_000
  )
}

const writesTakeaways = (viewer: Viewer) => cameAndClosed(viewer, day) && !viewer.page.notesWithheld

/** What is offered succeeds. */
export async function* offered({ world, readings, actor, everything }: Evidence): AsyncIterable<Breach> {
  for (const { user, event, page } of boardsIn(readings)) {
    if (event.status !== 'published' || user.account?.blocked || !(everything || user === actor)) continue
    if (restsFor(user, event)) {
      yield* refusedAtRest(user, event)
      continue
    }

    const orders = Object.entries(offers).flatMap(([what, offer]) => {
      const order = offer({ world, user, event, page })
      return order ? [{ what, order }] : []
    })
    if (orders.length === 0) continue
    const answers = await tryOut(
      user,
      event,
      orders.map(({ order }) => order),
    )
    for (const [at, answer] of answers.entries())
      if (!answer.ok)
        yield new Breach(
          `Offered: people can ${orders[at]?.what}`,
          `${user.label}, ${labelOf(event)}: ${answer.failure.message}`,
        )
  }
}

function restsFor(user: User, event: StoredEvent): boolean {
  return !isClosed(event) && !isAppointed(event, user) && Date.now() >= Math.max(+event.endsAt, +event.overAt) + day
}

async function* refusedAtRest(user: User, event: StoredEvent): AsyncIterable<Breach> {
  const answers = await tryOut(user, event, [{ type: 'propose', title: 'Tea' }, { type: 'take-over' }])
  if (answers.some(({ ok }) => ok)) yield new Breach('Offered: a past board rests', `${user.label}, ${labelOf(event)}`)
}

/** Opens the board and sends commands as the board's queue does, but rolls them back. */
async function tryOut(user: User, event: StoredEvent, orders: Order[]): Promise<Result<unknown>[]> {
  const claim = await claimOf(user, event)
  const join = { type: 'join', claim, id: newId(), name: user.name, watching: true, browser: null } as const
  const commands = orders.map(
    (order) => ({ type: 'command', claim, command: boardCommand.parse({ id: newId(), ...order }) }) as const,
  )
  let answers: Result<unknown>[] = []
  await runTransactionOrRollBack(async (tx) => {
    answers = (await runCommandBatch(tx, event.id, [join, ...commands], null)).answers
    return fail('conflict', 'rolled-back', 'This was only a try.')
  })
  return answers.slice(1)
}
