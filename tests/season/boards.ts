import { joinBoard, runBoardCommand } from '#lib/board/commands'
import { readClaim as claimInCookies, guestSetCookieHeaderOf } from '#lib/board/guest-cookie'
import { type BoardCommandInput, boardCommand } from '#lib/board/model/schema'
import { type BoardPage, getBoard } from '#lib/board/queries'
import { linkCookieRsvpToParticipant } from '#lib/events/announcements/invitation'
import { makeInvitationCookie } from '#lib/http/invitation-cookie'
import { newId } from '#lib/ids'
import { fail, type Result } from '#lib/result'
import { hasStarted, isOn, meetingOf } from '#tests/season/meetings'
import type { UserScene } from '#tests/season/step'
import { claimOf, isAppointed, organizerName } from '#tests/season/users'
import { showTopicsToOrganizer } from '#tests/season/words'

// A user's browser on a board. It records in the world what the site accepts.

type WithoutId<Command> = Command extends unknown ? Omit<Command, 'id'> : never

/** A command without its id. */
export type Order = WithoutId<BoardCommandInput>

/** Loads the board's page. */
export function look({ world, user, event }: UserScene): Promise<Result<BoardPage>> {
  if (user.name === organizerName) showTopicsToOrganizer(world)
  return getBoard(claimOf(user, event), event.id)
}

/** Joins the board. A member's page does that by itself, which is only `watching`. */
export async function join({ world, user, event }: UserScene, watching = false): Promise<Result<unknown>> {
  const body = {
    id: newId(),
    name: user.name,
    ...(user.account && ({ member: true, ...(watching && { watching }) } as const)),
  }
  const joined = await joinBoard(claimOf(user, event), event.id, body, null)
  if (!joined.ok) return joined
  const { guest, participantId } = joined.value
  if (guest && participantId) {
    const [cookie = ''] = guestSetCookieHeaderOf(event.id, participantId).split(';')
    user.guestIds.set(event.id, (await claimInCookies(cookie, event.id)).guest ?? '')
    // Their browser remembers the seat that they saved with someone else's invitation.
    const [seat = ''] = user.forwarded ? makeInvitationCookie(event, user.forwarded.token).split(';') : []
    await linkCookieRsvpToParticipant(seat, event.id, participantId)
  }
  const meeting = meetingOf(world, event)
  meeting.opened.add(user.name)
  meeting.onBoard.add(user.name)
  if ('watching' in body || !isOn(event)) return joined
  meeting.active.add(user.name)
  // Published notes end taking part.
  if (hasStarted(event) && event.notes?.status !== 'published') meeting.joined.add(user.name)
  return joined
}

/** Opens the board, and sends the command that `choose` picks on its page. */
export async function send(
  scene: UserScene,
  choose: (page: BoardPage) => Order | null | undefined,
): Promise<Result<unknown>> {
  const { world, user, event } = scene
  // Moderators do some things without joining, so a refusal is left to the command.
  await join(scene, true)
  const page = await look(scene)
  if (!page.ok) return page
  const order = choose(page.value)
  // They have joined, which the checks must see.
  if (!order) return fail('conflict', 'not-offered', 'The board doesn’t offer that.')
  if (isAppointed(event, user)) world.mayLoosen = event.id
  const done = await runBoardCommand(claimOf(user, event), event.id, boardCommand.parse({ id: newId(), ...order }))
  if (done.ok && isOn(event)) meetingOf(world, event).active.add(user.name)
  return done
}
