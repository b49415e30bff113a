import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { look } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { meetingOf } from '#tests/season/meetings'
import { settle, userStep } from '#tests/season/step'
import { castVote, proposeTopic } from '#tests/season/steps-board'
import { fillInForm, lastToken } from '#tests/season/steps-guests'
import { newUser } from '#tests/season/users'
import { rsvpOf } from '#tests/season/world'

/** The two stay different people, so the oracles notice if a text or a right moves too. */
export const moveVotes = userStep(
  'PERSON votes and sends the RSVP form of EVENT, and the owner of the address takes the votes',
  ['stranger'],
  {},
  async (scene) => {
    const { world, user, event } = scene
    const meeting = meetingOf(world, event)
    const person = world.people.find((one) => !one.blocked && !rsvpOf(event, one) && !meeting.onBoard.has(one.name))
    if (!person || !world.workerRuns) return null

    await proposeTopic(scene, false)
    const voted = await castVote(scene, 0)
    if (!voted?.ok) return voted

    const form = { name: person.name, email: person.email, mode: 'in-person', ...fillInForm(scene) }
    const earlierMails = person.inbox.length
    const asked = await post(user, formRoute, { slug: event.slug }, form)
    if (!asked.ok) return asked
    await settle(world)

    const token = lastToken(person.inbox.slice(earlierMails), 'rsvp') ?? 'none'
    const confirmed = await post(newUser(person.name), linkRoute, { token }, { action: 'confirm', moveVotes: true })
    if (!confirmed.ok) return confirmed

    const page = await look(scene)
    if (!page.ok || page.value.me?.votesLeft !== 0) throw new Breach('One person: votes move with Confirm', user.label)

    for (const vote of meeting.votes) if (vote.by === user.name) vote.by = person.name
    meeting.onBoard.add(person.name)
    meeting.seatUsed.add(person.name)
    return confirmed
  },
)
