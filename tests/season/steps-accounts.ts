import fc from 'fast-check'
import { POST as invitationRoute } from '#app/api/invitations/[token]/route'
import { deleteOwnAccount } from '#lib/privacy/commands'
import { look } from '#tests/season/boards'
import { post } from '#tests/season/browser'
import { invitationTokens } from '#tests/season/inbox'
import { meetingOf } from '#tests/season/meetings'
import { userStep } from '#tests/season/step'
import { fillInForm } from '#tests/season/steps-guests'
import { declineSeat } from '#tests/season/steps-links'
import { isGuest, signIn } from '#tests/season/users'
import { guestNames, isQuiet, names } from '#tests/season/world'
import { aMember } from '#tests/support/factories'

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
    return look({ ...scene, user })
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
    const done = await post(user, invitationRoute, { token }, fillInForm(scene))
    await declineSeat(scene)
    return done
  },
)

export const deleteAccount = userStep(
  'PERSON deletes their account',
  names,
  { words: fc.constantFrom(true, true, false) },
  async ({ world, user }, { words }) => {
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
  },
)
