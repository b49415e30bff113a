import fc from 'fast-check'
import { addWalkIn, checkIn } from '#lib/events/check-in/commands'
import { newId } from '#lib/ids'
import { meetingOf } from '#tests/season/meetings'
import { userStep } from '#tests/season/step'
import { absentName, actorOf } from '#tests/season/users'
import { newWord, plant } from '#tests/season/words'
import { names, rsvpOf } from '#tests/season/world'

export const checkGuestIn = userStep(
  'PERSON checks in a guest at EVENT',
  ['moderator'],
  { which: fc.nat(4) },
  async ({ world, user, event }, { which }) => {
    const expected = world.people.filter((person) => rsvpOf(event, person)?.cameAt === null)
    const guest = expected[which % expected.length]
    if (!guest) return null
    const done = await checkIn(actorOf(user), event.id, { personId: guest.id, came: true })
    if (done.ok) meetingOf(world, event).checkedIn.add(guest.name)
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
      const email = world.users.find(({ name }) => name === addressOf)?.account?.email
      const done = await addWalkIn(actorOf(user), event.id, { id: newId(), name: word.text, email })
      if (!done.ok) return done
      plant(world, word)
      meetingOf(world, event).walkIns++
      return done
    },
  )

export const addByName = walkIn('PERSON adds a walk-in at EVENT', null)

export const addByAddress = walkIn(
  'PERSON adds a walk-in with a member’s address at EVENT',
  absentName,
  absentName,
  ...names.slice(3),
)
