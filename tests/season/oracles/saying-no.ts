import { getInvitees } from '#domains/events/invitations/queries'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import type { Mail } from '#tests/season/inbox'
import { meetingOf } from '#tests/season/meetings'
import { hasActiveRsvp } from '#tests/season/users'
import { isOver, labelOf, type Person, rsvpOf, type StoredEvent, type World } from '#tests/season/world'
import { day } from '#tests/support/community/factories'

/** Both ways to say no are listed alike, and a subscriber's no brings them the notes, once. */
export async function* sayingNo({ world, events, delivered }: Evidence): AsyncIterable<Breach> {
  for (const event of events) yield* listed(world, event)

  for (const event of world.events) {
    recordPromises(world, event, delivered)
    for (const person of world.people) yield* notes(world, event, person)
  }
}

async function* listed(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const group = await getInvitees(world.organizer, event.id, 'declined')

  for (const person of world.people.filter(({ blocked }) => !blocked)) {
    const rsvp = rsvpOf(event, person)
    const saidNo = rsvp
      ? rsvp.status === 'cancelled' && rsvp.cancelledFrom !== null
      : meetingOf(world, event).declined.has(person.name)
    const isListed = group?.people.some(({ email }) => email === person.email) ?? false
    if (saidNo !== isListed)
      yield new Breach('Saying no: the organizer sees who can’t make it', `${person.name}, ${labelOf(event)}`)
  }
}

/** The email about a canceled RSVP promises the notes. An RSVP takes the no back. */
function recordPromises(world: World, event: StoredEvent, delivered: Evidence['delivered']): void {
  const { promisedNotes } = meetingOf(world, event)

  for (const [{ name }, { eventIds, text }] of delivered)
    if (eventIds.includes(event.id) && text.includes('If we publish notes, we’ll email them to you'))
      promisedNotes.set(name, world.time)
  for (const person of world.people) if (hasActiveRsvp(event, person)) promisedNotes.delete(person.name)
}

function* notes(world: World, event: StoredEvent, person: Person): Iterable<Breach> {
  const about = person.inbox.filter(({ eventIds }) => eventIds.includes(event.id))
  const withNotes = about.filter(({ kind }: Mail) =>
    ['notes-sent', 'notes-to-subscriber', 'event-thanks'].includes(kind),
  )
  const detail = `${person.name}, ${labelOf(event)}`

  // Only a thank-you may follow, and only requested notes.
  const [first, ...later] = withNotes.map(({ kind }) => kind)
  if (later.some((kind) => kind !== 'event-thanks' || first === 'notes-to-subscriber'))
    yield new Breach('Saying no: an address gets the notes once', detail)

  const promisedAt = meetingOf(world, event).promisedNotes.get(person.name)
  const isPromised = promisedAt !== undefined && (person.offListAt ?? 0) < promisedAt
  if (isPromised && areNotesDue(world, event) && withNotes.length === 0)
    yield new Breach('Saying no: promised notes arrive', detail)
}

function areNotesDue({ workerRuns, time }: World, event: StoredEvent): boolean {
  const isPublished = event.status === 'published' && event.notes?.status === 'published'

  return workerRuns && isPublished && isOver(event) && time < event.endsAt.getTime() + 90 * day
}
