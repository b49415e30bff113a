import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import type { Mail } from '#tests/season/inbox'
import { meetingOf } from '#tests/season/meetings'
import { wordsIn } from '#tests/season/words'
import { type Person, rsvpOf, type StoredEvent, type World } from '#tests/season/world'

/** Emails respect the answer to an invitation, and list only topics that an organizer has approved. */
export function* invitations({ world, delivered }: Evidence): Iterable<Breach> {
  for (const [person, mail] of delivered) {
    if (mail.kind === 'event-thanks') yield* thankYou(world, mail)
    if (mail.text.includes('You were on the waitlist')) yield* waitedInVain(world, person, mail)
    yield* approvedTopics(world, mail)

    for (const event of world.events.filter((one) => isAbout(mail, one))) {
      if (meetingOf(world, event).declined.has(person.name) && !mayFollowDecline(person, mail, event))
        yield new Breach('Invitations: no email after “Can’t make it”', tell(mail))
      if (isTopicsMessage(mail)) yield* topicsMessage(person, mail, event)
    }
  }
}

const tell = ({ subject, kind, to }: Mail) => `“${subject}” (${kind}) to ${to}`
const isAbout = ({ eventIds, invitedTo }: Mail, { id }: StoredEvent) => eventIds.includes(id) || invitedTo.includes(id)
const isTopicsMessage = ({ subject }: Mail) => subject.startsWith('The topics so far')

const aboutFormerRole = ['moderator-released', 'event-role-removed']

function mayFollowDecline(person: Person, mail: Mail, event: StoredEvent): boolean {
  if (event.helpers.includes(person.id) || aboutFormerRole.includes(mail.kind)) return true
  if (mail.invitedTo.includes(event.id)) return false

  return mail.kind === 'notes-sent' || rsvpOf(event, person) !== undefined
}

function* thankYou(world: World, mail: Mail): Iterable<Breach> {
  const delivered = world.people.flatMap(({ inbox }) => inbox)
  const wasAnnounced = (event: StoredEvent) =>
    delivered.some((one) => one.kind === 'event-announced' && isAbout(one, event))

  if (world.events.some((event) => mail.invitedTo.includes(event.id) && event.inviteHeld && !wasAnnounced(event)))
    yield new Breach('Invitations: a thank-you invites no one while the invitation is on hold', tell(mail))
}

function* waitedInVain(world: World, person: Person, mail: Mail): Iterable<Breach> {
  const waited = world.events.some((event) => isAbout(mail, event) && rsvpOf(event, person)?.status === 'waitlisted')

  if (!waited || person.unsubscribed)
    yield new Breach('Invitations: only subscribers who waited hear that they did', tell(mail))
}

function* topicsMessage(person: Person, mail: Mail, event: StoredEvent): Iterable<Breach> {
  const earlier = person.inbox.slice(0, person.inbox.indexOf(mail)).filter((one) => isAbout(one, event))

  if (earlier.some(isTopicsMessage)) yield new Breach('Invitations: the topics are sent once', tell(mail))
  if (rsvpOf(event, person)) yield new Breach('Invitations: the topics go to no one with an RSVP', tell(mail))
  if (event.helpers.includes(person.id))
    yield new Breach('Invitations: the topics go to no one with a role', tell(mail))
}

/** This paragraph lists the reader's own left-over topics, which need no approval. */
const ownTopics = /^Still interested\?.*(?:\n.+)*/m

function* approvedTopics(world: World, mail: Mail): Iterable<Breach> {
  for (const { kind, text } of wordsIn(world, [mail.subject, mail.text.replace(ownTopics, '')])) {
    if (kind !== 'topic') continue

    const isPublished = [...world.meetings.values()].some(({ published }) => published.has(text))
    const isAccepted = mail.eventIds.some((id) => meetingOf(world, { id }).accepted.has(text))
    if (!isPublished && !isAccepted)
      yield new Breach('Invitations: emails list only approved topics', `${text} in ${tell(mail)}`)
  }
}
