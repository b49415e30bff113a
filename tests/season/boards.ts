import { POST as participantsRoute } from '#app/api/boards/[boardId]/participants/route'
import { runBoardCommand } from '#domains/board/commands'
import { type BoardCommandInput, boardCommand } from '#domains/board/model/schema'
import { type BoardPage, getBoard } from '#domains/board/queries'
import { newId } from '#lib/ids'
import { fail, type Result } from '#lib/result'
import { claimOf, post } from '#tests/season/browser'
import { isEarlyDiscussion, isOn, meetingOf, recordUse } from '#tests/season/meetings'
import type { UserScene } from '#tests/season/step'
import { isAppointed } from '#tests/season/users'

// A user's browser on a board. It records in the world what the site accepts.

type WithoutId<Command> = Command extends unknown ? Omit<Command, 'id'> : never

/** A command without its id. */
export type Order = WithoutId<BoardCommandInput>

/** Loads the board's page. */
export async function look({ user, event }: Pick<UserScene, 'user' | 'event'>): Promise<Result<BoardPage>> {
  return getBoard(await claimOf(user, event), event.id)
}

/** Has the board in sight and presses nothing. Sends the join that its page sends by itself. */
export async function listen(scene: UserScene): Promise<Result<unknown>> {
  const { user, event } = scene
  const page = await look(scene)
  if (!page.ok) return page

  const isTakingPart = isOn(event) || isEarlyDiscussion(event)
  if (isTakingPart && page.value.me) return join(scene, { again: true })
  return user.account ? join(scene, isTakingPart ? {} : { watching: true }) : page
}

/** Joins the board. `watching` is what a member's hidden tab sends. */
export async function join(
  { world, user, event }: UserScene,
  options: { watching?: true; again?: true; joinToken?: string; code?: string; merge?: true } = {},
): Promise<Result<unknown>> {
  const watching = options.watching && user.account !== null
  const body = {
    id: newId(),
    name: user.name,
    joinToken: options.joinToken,
    code: options.code,
    merge: options.merge,
    again: options.again,
    ...(user.account && { member: true }),
    ...(watching && { watching }),
  }
  const joined = await post<{ participantId: string }>(user, participantsRoute, { boardId: event.id }, body)
  if (!joined.ok) return joined

  if (!user.account && !user.link) user.guestIds.set(event.id, joined.value.participantId)
  const meeting = meetingOf(world, event)
  meeting.opened.add(user.name)
  meeting.onBoard.add(user.name)
  if (watching) return joined

  meeting.seatUsed.add(user.name)
  recordUse(world, event, user.name)
  return joined
}

/** Opens the board, and sends the command that `choose` picks on its page. */
export async function send(
  scene: UserScene,
  choose: (page: BoardPage) => Order | null | undefined,
): Promise<Result<unknown>> {
  const { world, user, event } = scene
  // Moderators do some things without joining, so a refusal is left to the command.
  if (!user.link) await join(scene, { watching: true })
  const page = await look(scene)
  if (!page.ok) return page
  const order = choose(page.value)
  // They have joined, which the checks must see.
  if (!order) return fail('conflict', 'not-offered', 'The board doesn’t offer that.')
  if (isAppointed(event, user)) world.mayLoosen = event.id
  const done = await runBoardCommand(
    await claimOf(user, event),
    event.id,
    boardCommand.parse({ id: newId(), ...order }),
  )
  // Closing the board is the meeting's end, not a part of it.
  const closes = order.type === 'set-phase' && order.phase === 'closed'
  if (done.ok && !closes) recordUse(world, event, user.name)
  return done
}
