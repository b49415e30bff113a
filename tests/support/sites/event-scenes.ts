import type { APIRequestContext } from '@playwright/test'
import { newId } from '#lib/ids'
import { actByLink, awaitConfirmLink, awaitSeatMail } from '#tests/support/browser/guest'
import type { Meeting } from '#tests/support/community/meeting'
import { seriesInput } from '#tests/support/community/series'
import { aMeeting, insertRows, query } from '#tests/support/database/dump'
import { post, sendCommand } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo, type SentMail } from '#tests/support/sites/site'

// Prepares events and their people on the running test site, without opening a page.

/** A title that no other test has. */
export const uniqueTitle = (title: string): string => `${title} ${newId().slice(0, 6)}`

/** Sets columns of an event, without notifying anyone. */
export async function changeMeeting(id: string, change: object): Promise<void> {
  const columns = Object.keys(change).map((name, at) => `"${name}" = $${at + 2}`)
  await query(`UPDATE "Event" SET ${columns.join()} WHERE id = $1`, id, ...Object.values(change))
}

/** Changes an event as its form does. */
export async function editMeeting(organizer: APIRequestContext, id: string, change: object): Promise<void> {
  const path = `/api/organize/events/${id}`
  await post(organizer, path, { ...(await (await organizer.get(path)).json()), ...change })
}

/** An event in person with three guests, of whom Bo did not agree to be named. */
export async function anEveningWithGuests(title: string, change: object = {}): Promise<Meeting> {
  const place = 'Example Roasters, 100 Pine St, Seattle'
  const event = await aMeeting(title, { mode: 'in-person', place, capacity: 20, ...change })

  for (const name of ['Ananya Rao', 'Bo Quill', 'Kwame Mensah'])
    await aGuest(event, name, { named: name !== 'Bo Quill' })
  return event
}

/** Creates a series on second Thursdays, and returns its id and its three events in their order. */
export async function aSeries(organizer: APIRequestContext, name: string): Promise<{ id: string; events: Meeting[] }> {
  const series = seriesInput({ title: `${name} #1`, from: '2098-01-01' })
  const { id } = await post<{ id: string }>(organizer, '/api/series', series)

  return { id, events: await query('SELECT id, slug FROM "Event" WHERE "seriesId" = $1 ORDER BY "startsAt"', id) }
}

/** Gives someone new a seat, without an email. Returns their address. */
export async function aGuest(event: Meeting, name: string, rsvp: object = {}): Promise<string> {
  const [id, email] = [newId(), freshAddress('guest')]
  await insertRows(
    ['Person', { id, email, name }],
    ['Rsvp', { id, eventId: event.id, personId: id, status: 'going', queuedAt: new Date(), ...rsvp }],
  )
  return email
}

/** RSVPs and confirms, which signs `request` in. Returns the guest's personal links to the call and to the board. */
export async function personalLinksOf(
  request: APIRequestContext,
  event: Meeting,
  name: string,
): Promise<{ call: string; seat: string }> {
  const email = freshAddress('guest')
  await post(request, `/api/events/${event.slug}/rsvps`, { name, email })
  await actByLink(request, await awaitConfirmLink(request, email), 'confirm')

  const call = linkTo(await awaitSeatMail(request, email), '/j/')
  return { call, seat: call.replace('/j/', '/seat/') }
}

/** Joins a board with only a name, and proposes a topic. Returns the topic's id. */
export async function proposeAsGuest(
  request: APIRequestContext,
  event: Meeting,
  name: string,
  title: string,
): Promise<string> {
  await post(request, `/api/boards/${event.id}/participants`, { id: newId(), name })
  return propose(request, event, title)
}

/** Proposes a topic, and returns its id. */
export function propose(request: APIRequestContext, event: Meeting, title: string): Promise<string> {
  return sendCommand(request, event.id, { type: 'propose', title })
}

/** Returns the address of a new subscriber, who has no account. */
export async function aSubscriber(name: string): Promise<string> {
  const [email, now] = [freshAddress('subscriber'), new Date()]
  await insertRows(['Subscription', { id: newId(), email, name, source: 'import', askedAt: now, confirmedAt: now }])
  return email
}

/** Records that a new subscriber was invited, and returns their address. */
export async function anInvitedPerson(event: Meeting, name: string): Promise<string> {
  const email = await aSubscriber(name)
  await insertRows(['Invitation', { eventId: event.id, email }])
  return email
}

/** Sends an event's invitation to this subscriber. The others count as invited, which saves their emails. */
export async function invitationTo(organizer: APIRequestContext, event: Meeting, email: string): Promise<SentMail> {
  const others = 'SELECT $1::uuid, email, true FROM "Subscription" WHERE email <> $2'
  await query(`INSERT INTO "Invitation" ("eventId", email, announced) ${others}`, event.id, email)
  await post(organizer, `/api/organize/events/${event.id}/announcement`, { action: 'send' })

  return awaitMail(organizer, email, /invited/)
}

/** Invites a new subscriber who has an account. Returns their address and link. */
export async function invite(
  organizer: APIRequestContext,
  event: Meeting,
  name: string,
): Promise<{ email: string; link: string }> {
  const [email, now] = [freshAddress('invited'), new Date()]
  await insertRows(
    ['Person', { id: newId(), email, name }],
    ['Subscription', { id: newId(), email, source: 'home', askedAt: now, confirmedAt: now }],
  )

  return { email, link: linkTo(await invitationTo(organizer, event, email), '/invitation/') }
}

/** Returns the id of a confirmed offer to speak, or with `side: 'learn'`, of a request for a talk. */
export async function aTalkOffer(member: APIRequestContext, offer: { email: string; [field: string]: string }) {
  await post(member, '/api/offers', { kind: 'speaker', about: 'Logs.', ...offer })

  const [saved] = await query<{ id: string }>('SELECT id FROM "Offer" WHERE email = $1', offer.email)
  return saved?.id ?? ''
}
