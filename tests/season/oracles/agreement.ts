import { getPrivacy } from '#domains/board/privacy'
import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import { getEventsPage } from '#domains/events/lists/queries'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { getEventRatings } from '#domains/notes/feedback/feedback'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { invitationTokens } from '#tests/season/inbox'
import { countHeads, isClosed, meetingOf } from '#tests/season/meetings'
import { wordsIn } from '#tests/season/words'
import { isOver, labelOf, type StoredEvent, type World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

/** Queries and emails agree with each other, and with what happened. */
export async function* agreement(evidence: Evidence): AsyncIterable<Breach> {
  const { world, events, earlier, everything } = evidence
  for (const event of events.filter(({ status }) => status === 'published')) {
    yield* privacy(world, event)
    // An open board changes at almost every step, and none of these with it.
    const wasClosed = earlier.some((one) => one.id === event.id && isClosed(one))
    if (!everything && !isOver(event) && !isClosed(event) && !wasClosed) continue
    yield* over(world, event)
    yield* topics(world, event)
    if (!isOver(event)) continue
    yield* came(world, event)
    yield* ratings(world, event)
  }
  yield* emails(evidence)
}

async function* over(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const among = new Set([event.id])
  const [token] = world.people.flatMap((person) => (person.offListAt ? [] : invitationTokens(person, event)))
  const [upcoming, past, announcement, invitation] = await Promise.all([
    getEventsPage(visitor, 'upcoming', 1, among),
    getEventsPage(visitor, 'past', 1, among),
    getEventWithGuestCounts(world.organizer, event.id).then((organizer) =>
      getAnnouncementState(world.organizer, valued(organizer)),
    ),
    token ? getInvitation(visitor, token) : null,
  ])
  const says = {
    'the list of upcoming events': upcoming.total === 0,
    'the list of past events': past.total > 0,
    ...(announcement?.state !== 'sent' && { 'the offer to email subscribers': announcement?.state === 'closed' }),
    ...(invitation?.ok && { 'the invitation': /is over/.test(invitation.value.closed ?? '') }),
  }
  for (const [source, isPast] of Object.entries(says))
    if (isPast !== isOver(event))
      yield new Breach(
        'Agreement: an event has one end',
        `${labelOf(event)} is ${isPast ? '' : 'not '}over for ${source}`,
      )
}

async function* came(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const [page, organizer, editor, notes] = await Promise.all([
    getEvent(visitor, event.slug),
    getEventWithGuestCounts(world.organizer, event.id).then(valued),
    getNotesForEditor(world.organizer, event.id).then(valued),
    getNotes(world.organizer, event.slug),
  ])
  const counts = [page?.came, organizer.came, editor.came, ...(notes ? [notes.extras.came] : [])]
  if (new Set(counts).size > 1)
    yield new Breach(
      'Agreement: one number came',
      `${labelOf(event)} (page, overview, editor, notes): ${counts.join(', ')}`,
    )

  const heads = countHeads(world, event)
  if ((page?.came ?? null) !== heads)
    yield new Breach('Agreement: those who were there came', `${labelOf(event)}: ${page?.came}, not ${heads}`)
}

/** How many of these users still have their data. */
const remaining = (world: World, names: Map<string, unknown>) =>
  world.users.filter(({ name, deleted }) => names.has(name) && !deleted).length

async function* ratings(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const { rated } = meetingOf(world, event)
  const count = (await getEventRatings(event.id))?.count ?? 0
  if (count > rated.size || count < remaining(world, rated))
    yield new Breach(
      'Agreement: each person rates once',
      `${labelOf(event)} has ${count} ratings by ${rated.size} people`,
    )
}

async function* privacy(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const chosen = meetingOf(world, event)
  if (!chosen.chathamHouse && !chosen.notesHidden) return
  const shown = await getPrivacy(event.id)
  for (const setting of ['chathamHouse', 'notesHidden'] as const)
    if (shown[setting] !== chosen[setting])
      yield new Breach(
        'Agreement: privacy stays as it was chosen',
        `${labelOf(event)} has ${setting} ${shown[setting]}`,
      )
}

async function* topics(world: World, event: StoredEvent): AsyncIterable<Breach> {
  for (const { title } of (await getTopicsAndGuests(visitor, event.id)).board?.topics ?? [])
    if (wordsIn(world, title).length === 0)
      yield new Breach('Agreement: an event’s page lists only proposed topics', `${labelOf(event)} lists “${title}”`)
}

function* emails({ world, readings }: Evidence): Iterable<Breach> {
  for (const { user, source, value } of readings) {
    if (source !== 'the email event-thanks' && source !== 'the email notes-sent') continue
    const person = world.people.find((one) => one === user.account)
    const mails =
      person?.inbox.filter(({ kind, to }) => to === person.email && ['event-thanks', 'notes-sent'].includes(kind)) ?? []
    for (const { kind, text } of new Set(wordsIn(world, value)))
      if (kind === 'notes' && mails.filter((mail) => mail.text.includes(text)).length > 1)
        yield new Breach('Agreement: an address gets the notes once', `${user.name} got ${text} again`)
  }
}
