import { getGuestNames } from '#domains/events/guests/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getOwnNameChoice } from '#domains/events/rsvp/name-choice'
import { Breach } from '#tests/season/breach'
import { isAddedAtDoor, meetingOf } from '#tests/season/meetings'
import { type UserScene, userStep, weighted } from '#tests/season/step'
import { fillInForm } from '#tests/season/steps-guests'
import { labelOf, names } from '#tests/season/world'

/** Without `remembers`, the second checkbox stays as it is. */
type Choice = { named: boolean; remembers?: boolean }

async function rsvpWith(scene: UserScene, { named, remembers }: Choice) {
  const { world, user, event } = scene
  const { chathamHouse, showsName } = meetingOf(world, event)
  const person = world.people.find((one) => one === user.account)
  // Under the Chatham House Rule, the form has no second checkbox.
  if (!person || (chathamHouse && remembers)) return null

  const alwaysNamed = chathamHouse ? undefined : (remembers ?? person.remembersName === true)
  const wasNamed = (await getOwnNameChoice(person, event.id))?.named
  const done = await rsvpAsMember(person, event.id, { named, wasNamed, alwaysNamed, ...fillInForm(scene) })
  if (!done.ok) return done

  const startedChecked = person.remembersName && !showsName.has(person.name) && !isAddedAtDoor(event, person)
  const leftBothChecked = named && alwaysNamed && startedChecked
  if (!leftBothChecked) showsName.set(person.name, named)
  if (alwaysNamed !== undefined) person.remembersName = alwaysNamed

  if (named && done.value === 'going' && !(await getGuestNames(event.id)).includes(person.name))
    throw new Breach('Names: “Show my name” shows it', `${person.name} at ${labelOf(event)}`)
  return done
}

/** Only two members choose, so that one person's choices follow each other. */
const choose = (words: string, choice: Choice) =>
  userStep(`PERSON RSVPs to EVENT, and ${words}`, names.slice(0, 2), {}, (scene) => rsvpWith(scene, choice))

export const anyStep = weighted(
  [3, choose('shows their name at future events too', { named: true, remembers: true })],
  [2, choose('shows their name only there', { named: true, remembers: false })],
  [1, choose('hides their name there', { named: false })],
)
