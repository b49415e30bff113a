import * as fc from 'fast-check'
import { POST as seatRoute } from '#app/api/invitations/[token]/route'
import { POST as topicRoute } from '#app/api/invitations/[token]/topic/route'
import { announceEvent } from '#domains/events/invitations/commands'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { invitationTokens } from '#tests/season/inbox'
import { meetingOf } from '#tests/season/meetings'
import { inOrder, type Plan } from '#tests/season/plan'
import { settle } from '#tests/season/step'
import { stepAbout } from '#tests/season/steps-empty-seat'
import { laptopOf, newUser } from '#tests/season/users'
import { newWord, plant } from '#tests/season/words'
import { isOver, type Name, names } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

const proposeFromInvitation = (name: Name) =>
  stepAbout(name, 'PERSON accepts their invitation on their laptop, and adds a topic', async ({ world, person }) => {
    const event = world.events.find((one) => !isOver(one))
    if (!event) throw new Error('The season has no upcoming event.')

    valued(await announceEvent(world.organizer, event.id, { action: 'send' }))
    await settle(world)
    const [token = ''] = invitationTokens(person, event)
    const user = laptopOf(world, person)
    valued(await post(user, seatRoute, { token }))

    const word = newWord(world, 'topic', name, event.id)
    const forwarded = await post(newUser(name), topicRoute, { token }, { topic: word.text })
    if (forwarded.ok) throw new Breach('Invitations: the token alone proposes no topic', name)

    valued(await post(user, topicRoute, { token }, { topic: word.text }))
    user.link.admittedTo.add(event.id)
    meetingOf(world, event).onBoard.add(name)
    plant(world, { ...word, typedIn: user })
    return ok(null)
  })

const [seated, waiting] = names

export const invitationTopicPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', capacity: 1, repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(proposeFromInvitation(seated), proposeFromInvitation(waiting)),
})
