import { getGuestNames } from '#domains/events/guests/queries'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { choseToBeNamed, meetingOf } from '#tests/season/meetings'
import { labelOf } from '#tests/season/world'

/** A page names only guests who chose that. It reads every event, because a remembered choice changes none. */
export async function* shownNames({ world }: Evidence): AsyncIterable<Breach> {
  for (const event of world.events.filter(({ rsvps }) => rsvps.length > 0)) {
    const willing = world.people.filter((person) => choseToBeNamed(meetingOf(world, event), person))

    for (const name of await getGuestNames(event.id))
      if (!willing.some((person) => person.name === name))
        yield new Breach('Names: a page names only those who chose it', `${name} at ${labelOf(event)}`)
  }
}
