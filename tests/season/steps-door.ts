import * as fc from 'fast-check'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { newId } from '#lib/ids'
import { meetingOf, recordCheckIn } from '#tests/season/meetings'
import { userStep } from '#tests/season/step'
import { absentName, actorOf } from '#tests/season/users'
import { newWord, plant } from '#tests/season/words'
import { names, rsvpOf } from '#tests/season/world'

export const checkGuestIn = userStep(
  'PERSON checks in a guest at EVENT',
  ['moderator'],
  { which: fc.nat(4) },
  async ({ world, user, event }, { which }) => {
    const meeting = meetingOf(world, event)
    const expected = world.people.filter((person) => rsvpOf(event, person) && !meeting.checkedIn.has(person.name))
    const guest = expected[which % expected.length]
    if (!guest) return null
    const done = await checkIn(actorOf(user), event.id, { personId: guest.id, came: true })
    if (done.ok) recordCheckIn(meeting, guest.name, 'door')
    return done
  },
)

const walkIn = (words: string, ...owners: (string | null)[]) =>
  userStep(
    words,
    ['moderator'],
    { addressOf: fc.constantFrom(...owners) },
    async ({ world, user, event }, { addressOf }) => {
      const word = newWord(world, 'walk-in', user.name, event.id)
      const owner = world.users.find(({ name }) => name === addressOf)?.account
      // The absent member gives their own name. Any other address comes with a partner's.
      const isOwner = owner && addressOf === absentName
      const name = isOwner ? owner.name : word.text
      const done = await addWalkIn(actorOf(user), event.id, { id: newId(), name, email: owner?.email })
      if (!done.ok) return done

      const meeting = meetingOf(world, event)
      if (isOwner) recordCheckIn(meeting, owner.name, 'door')
      else {
        plant(world, word)
        meeting.walkIns++
      }
      return done
    },
  )

export const addByName = walkIn('PERSON adds a walk-in at EVENT', null)

export const addByAddress = walkIn(
  'PERSON adds a walk-in with a member’s address at EVENT',
  absentName,
  absentName,
  ...names,
)
