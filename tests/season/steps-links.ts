import * as fc from 'fast-check'
import { POST as invitationRoute } from '#app/api/invitations/[token]/route'
import { POST as joinRoute } from '#app/api/join/[token]/route'
import { join } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { invitationTokens, type Link, linksOf } from '#tests/season/inbox'
import { forget, inPrivateWindow, joinByNameFirst, openSeatLink, pressJoin, takeSeat } from '#tests/season/seats'
import { pick, settle, type UserScene, userStep, which } from '#tests/season/step'
import { castVote, proposeTopic } from '#tests/season/steps-board'
import { fillInForm } from '#tests/season/steps-guests'
import { hasActiveRsvp, hasSeat, laptopOf, type User } from '#tests/season/users'
import { guestNames, rsvpOf } from '#tests/season/world'

// Members read their emails on a laptop, where they aren't signed in.

/** One of the guests who have a link of this kind for the event, with their latest one. */
export function findGuestWithLink({ world, event }: UserScene, kind: Link['kind'], at: number) {
  const guests = world.people.flatMap((person) => {
    const link = linksOf(world, person).findLast(
      (one) => one.kind === kind && one.event === event && one.to === person.email,
    )
    return link && hasActiveRsvp(event, person) ? { person, token: link.token } : []
  })
  const guest = pick(guests, at)
  if (guest) world.history.push(`    the link is ${guest.person.name}’s`)
  return guest
}

export const joinOnLaptop = userStep(
  'A guest presses Join for EVENT on their laptop',
  ['organizer'],
  { which },
  async (scene, { which }) => {
    const guest = findGuestWithLink(scene, 'j', which)
    return guest ? pressJoin({ ...scene, user: laptopOf(scene.world, guest.person) }, guest.token) : null
  },
)

export const openTopics = userStep(
  'A guest follows the button about the topics of EVENT, and joins',
  ['organizer'],
  { which },
  async (scene, { which }) => {
    const guest = findGuestWithLink(scene, 'seat', which)
    if (!guest) return null

    const user = laptopOf(scene.world, guest.person)
    const gaveName = which % 2 === 1 && (await joinByNameFirst({ ...scene, user }))
    if (!(await openSeatLink(user, guest.token)))
      throw new Breach('Links: the button about topics leads to the board', user.label)
    return takeSeat({ ...scene, user }, gaveName ? { merge: true } : {})
  },
)

export const acceptOnLaptop = userStep(
  'Someone accepts their invitation to EVENT on their laptop, and joins the board',
  ['organizer'],
  {},
  async (scene) => {
    const { world, event } = scene
    const person = world.people.find((one) => !rsvpOf(event, one) && invitationTokens(one, event).length > 0)
    if (!person) return null

    const user = laptopOf(world, person)
    const [token = ''] = invitationTokens(person, event)
    const accepted = await post(user, invitationRoute, { token }, { mode: 'online', ...fillInForm(scene) })
    if (!accepted.ok) return accepted

    await settle(world)
    return takeSeat({ world, user, event: world.events.find(({ id }) => id === event.id) ?? event })
  },
)

export const joinAsSomeoneElse = userStep(
  'PERSON opens a guest’s link to EVENT, and presses “I’m someone else”',
  guestNames,
  { which },
  async (scene, { which }) => {
    const guest = findGuestWithLink(scene, 'j', which)
    if (!guest) return null

    // The browser may remember this link's guest.
    const hasOpenedLink = [...scene.user.cookies.keys()].some((name) => /-(?:rsvp|seat)-/.test(name))
    const { user } = hasOpenedLink ? inPrivateWindow(scene) : scene
    const called = await post(user, joinRoute, { token: guest.token }, { someoneElse: true })
    return called.ok ? join(scene) : called
  },
)

export const openOthersTopics = userStep(
  'PERSON follows a guest’s button about the topics of EVENT, and joins as themselves',
  [...guestNames, 'moderator'],
  { which },
  async (scene, { which }) => {
    const guest = findGuestWithLink(scene, 'seat', which)
    if (!guest) return null

    await withOthersLink(scene, (user) => openSeatLink(user, guest.token))
    return join(scene)
  },
)

/** Uses a link, and presses “I’m someone else” on the board. Members and the board's guests need not: they stay who they are. */
export async function withOthersLink<Done>(scene: UserScene, use: (user: User) => Promise<Done>): Promise<Done> {
  const { user, event } = scene
  if (user.account || user.guestIds.has(event.id)) return use(user)

  const apart = inPrivateWindow(scene)
  const done = await use(apart.user)
  await forget(apart)
  return done
}

function findSeatedBrowser({ world, event }: UserScene, at: number) {
  const user = pick(
    world.linkUsers.filter((one) => hasSeat(one, event)),
    at,
  )
  if (user) world.history.push(`    it is ${user.label}`)
  return user
}

export const voteOnBoth = userStep(
  'A guest votes at EVENT on their phone and in another browser',
  ['organizer'],
  { which, topic: which },
  async (scene, { which, topic }) => {
    const user = findSeatedBrowser(scene, which)
    if (!user) return null

    await castVote({ ...scene, user: user.link.owner }, topic)
    return castVote({ ...scene, user }, topic + 1)
  },
)

export const proposeWithSeat = userStep(
  'A guest who isn’t signed in proposes a topic for EVENT',
  ['organizer'],
  { which, anonymous: fc.boolean() },
  async (scene, { which, anonymous }) => {
    const user = findSeatedBrowser(scene, which)
    return user ? proposeTopic({ ...scene, user }, anonymous) : null
  },
)

export const handOnLaptop = userStep(
  'A guest presses “I’m someone else” on the board of EVENT, and their browser forgets all seats',
  ['organizer'],
  { which },
  async (scene, { which }) => {
    const user = findSeatedBrowser(scene, which)
    return user ? forget({ ...scene, user }) : null
  },
)
