import { POST as leaveRoute } from '#app/api/boards/[boardId]/leave/route'
import { POST as participantsRoute } from '#app/api/boards/[boardId]/participants/route'
import { POST as joinRoute } from '#app/api/join/[token]/route'
import { GET as seatRoute } from '#app/seat/[token]/route'
import { newId } from '#lib/ids'
import type { Result } from '#lib/result'
import { join } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { post, request } from '#tests/season/browser'
import { isClosed, isJoinOpen, meetingOf, recordCheckIn, tookPart } from '#tests/season/meetings'
import type { UserScene } from '#tests/season/step'
import { hasSeat, isAppointed, isLinkGood, type LinkUser, type User } from '#tests/season/users'
import { isOver, labelOf, overAt } from '#tests/season/world'
import { hour } from '#tests/support/community/factories'

// How a browser that isn't signed in gets a seat on the board.

export type LinkScene = UserScene & { user: LinkUser }

/** Follows an email's button about topics. Returns whether it leads to a board. */
export async function openSeatLink(user: User, token: string): Promise<boolean> {
  const response = await request(user, seatRoute, { token })
  return response.headers.get('location')?.endsWith('/board') ?? false
}

/** Presses Join, which opens the call and then the board. */
export async function pressJoin(scene: LinkScene, token: string): Promise<Result<unknown>> {
  const { world, user, event } = scene
  const called = await post(user, joinRoute, { token })
  if (!called.ok) return called
  if (!isLinkGood(user, event) || !isJoinOpen(event))
    throw new Breach('Links: the call opens only for a seat, and only in time', `${user.label}, ${labelOf(event)}`)
  if (!isOver(event)) recordCheckIn(meetingOf(world, event), user.name, 'link')

  return takeSeat(scene, { joinToken: token })
}

/** Asks the board for the seat that the browser has named, or for that of a token. */
export async function takeSeat(
  scene: LinkScene,
  fields: { joinToken?: string; merge?: true } = {},
): Promise<Result<unknown>> {
  const { user, event } = scene
  const barrier = barrierOf(scene)
  const joined = await join(scene, fields)
  const detail = `${user.label}, ${labelOf(event)}`
  if (joined.ok && barrier) throw new Breach(`Links: no browser is admitted ${barrier}`, detail)
  if (!joined.ok && !barrier && mustAdmit(scene))
    throw new Breach('Links: a press admits the browser', `${detail}: ${joined.failure.message}`)
  if (!joined.ok) return joined

  user.link.admittedTo.add(event.id)
  return joined
}

/** Presses “I’m someone else” on a board, which makes the browser forget its people at all events. */
export async function forget({ user, event }: UserScene): Promise<Result<unknown>> {
  const done = await post(user, leaveRoute, { boardId: event.id })
  if (user.cookies.size > 0) throw new Breach('Links: a browser forgets everyone', [...user.cookies.keys()].join())

  user.link?.admittedTo.clear()
  return done
}

/** A guest with only a name would lose all their boards by “I’m someone else”, so they use a private window for that. */
export const inPrivateWindow = (scene: UserScene): UserScene => ({
  ...scene,
  user: { ...scene.user, cookies: new Map() },
})

/** Joins by name, as by the QR code, if “That’s me” must work afterwards. Returns whether it did. */
export async function joinByNameFirst(scene: LinkScene): Promise<boolean> {
  const { world, user, event } = scene
  if (hasSeat(user, event) || barrierOf(scene) || !mustAdmit(scene)) return false

  await forget(scene)
  const joined = await post(user, participantsRoute, { boardId: event.id }, { id: newId(), name: user.name })
  if (joined.ok) world.history.push('    they gave their name first, and press “That’s me”')
  return joined.ok
}

/** Under the Chatham House Rule, a member's look at the board may count as a use of their seat. */
function mustAdmit({ world, user, event }: LinkScene): boolean {
  const meeting = meetingOf(world, event)
  if (event.status !== 'published' || (isClosed(event) && !tookPart(meeting, user.name))) return false
  if (hasSeat(user, event)) return true

  // A board that limits who can join asks a new browser to sign in.
  const admitsAnyone = (event.board?.admission ?? 'guests') === 'guests'
  return admitsAnyone && !(meeting.chathamHouse && meeting.opened.has(user.name))
}

/** Why this browser must not get the seat, or null. */
function barrierOf({ world, user, event }: LinkScene): string | null {
  if (!isLinkGood(user, event)) return 'by a link that has ended'
  if (hasSeat(user, event)) return null
  if (isAppointed(event, user.link.owner)) return 'as a moderator'
  if (overAt(event) + hour <= Date.now()) return 'after the link to the call has expired'

  const { chathamHouse, seatUsed } = meetingOf(world, event)
  return chathamHouse && seatUsed.has(user.name) ? 'to a used seat under the Chatham House Rule' : null
}
