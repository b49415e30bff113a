import * as fc from 'fast-check'
import { POST as invitationRoute } from '#app/api/invitations/[token]/route'
import { deleteOwnAccount } from '#domains/privacy/commands'
import type { Result } from '#lib/result'
import { join, look } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { invitationTokens } from '#tests/season/inbox'
import { isClosed, meetingOf } from '#tests/season/meetings'
import { mergeOnOpenBoard } from '#tests/season/signed-in-guests'
import { userStep } from '#tests/season/step'
import { fillInForm } from '#tests/season/steps-guests'
import { withOthersLink } from '#tests/season/steps-links'
import { isGuest, signIn, type User } from '#tests/season/users'
import { guestNames, isQuiet, names, type World } from '#tests/season/world'
import { aMember } from '#tests/support/community/factories'

export const guestSignsIn = userStep(
  'The first guest on the board of EVENT signs in',
  ['organizer'],
  {},
  async (scene) => {
    const { onBoard } = meetingOf(scene.world, scene.event)
    const user = scene.world.users.find((one) => isGuest(one) && !one.account && onBoard.has(one.name))
    if (!user) return null
    scene.world.history.push(`    it is ${user.name}`)
    user.account = await aMember(user.name)
    await signIn(user.account)

    for (const event of scene.world.events.filter(({ id }) => user.guestIds.has(id)))
      if (isClosed(event) || !(await mergeOnOpenBoard({ ...scene, user, event })))
        meetingOf(scene.world, event).unmerged.add(user.name)
    return look({ ...scene, user })
  },
)

export const confirmGuest = userStep(
  'A guest who has signed in presses “That’s me” on the closed board of EVENT',
  ['organizer'],
  {},
  async (scene) => {
    const { unmerged } = meetingOf(scene.world, scene.event)
    const user = scene.world.users.find(({ name }) => unmerged.has(name))
    if (!user || scene.event.status !== 'published') return null

    const merged = await join({ ...scene, user }, { merge: true })
    if (!merged.ok) throw new Breach('One person: “That’s me” works on a closed board', merged.failure.message)
    unmerged.delete(user.name)
    return merged
  },
)

export const useForwarded = userStep(
  'PERSON presses the button in a forwarded invitation to EVENT',
  guestNames,
  {},
  async (scene) => {
    const { world, user, event } = scene
    const from = world.people.findLast((person) => !isQuiet(person) && invitationTokens(person, event).length > 0)
    const [token] = from ? invitationTokens(from, event) : []
    if (!from || !token || user.account) return null
    user.forwarded = { token, from: from.name }
    return withOthersLink(scene, (browser) => post(browser, invitationRoute, { token }, fillInForm(scene)))
  },
)

export async function deleteAccountOf(world: World, user: User, words: boolean): Promise<Result<null> | null> {
  const { account } = user
  if (!account || account.blocked) return null
  await signIn(account)
  const done = await deleteOwnAccount(account, { email: account.email, words })
  if (!done.ok) return done
  Object.assign(user, { account: null, deleted: true })
  world.people = world.people.filter((person) => person !== account)
  const kinds = ['name', 'address', ...(words ? ['topic', 'note', 'takeaway'] : [])]
  // Anonymous topics stay, since deleting them would reveal their author.
  for (const word of world.words)
    if (word.by === user.name && !word.anonymous && (kinds.includes(word.kind) || word.held)) word.removed = true
  return done
}

export const deleteAccount = userStep(
  'PERSON deletes their account',
  names,
  { words: fc.constantFrom(true, true, false) },
  ({ world, user }, { words }) => deleteAccountOf(world, user, words),
)
