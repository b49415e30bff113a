import { randomUUID } from 'node:crypto'
import type { MailKind, MailPayloads } from '#domains/mail/payload-and-template-types'
import { insert, meeting, type Site, type World } from '#tests/support/roles/world'

/** An email to send: its recipient, and the data that its template needs. `variant` tells those of one kind apart. */
type Due<K extends MailKind> = { to: string; payload: MailPayloads[K]; variant?: string }

type Scene = { site: Site; world: World }

const day = 86_400_000
const soon = () => new Date(Date.now() + day / 24)
const emailOf = (personId: string | null) => `${personId}@example.org`

/** Adds a person with an RSVP, by default with a seat. No reminder is due, since the worker would send it on its own. */
async function guest({ site }: Scene, event: { id: string }, change: object = {}): Promise<{ to: string; id: string }> {
  const [personId, id] = [randomUUID(), randomUUID()]
  const reminded = new Date('2999-01-01')
  await insert(site, 'Person', { id: personId, email: emailOf(personId), name: 'A role' })
  const rsvp = { id, eventId: event.id, personId, status: 'going', queuedAt: new Date() }
  await insert(site, 'Rsvp', {
    ...rsvp,
    weekReminder: reminded,
    dayReminder: reminded,
    hourReminder: reminded,
    ...change,
  })
  return { to: emailOf(personId), id }
}

/** An email about a new RSVP to the upcoming event. */
async function about<P>(scene: Scene, payloadOf: (rsvpId: string) => P, change?: object) {
  const { to, id } = await guest(scene, scene.world.event, change)
  return [{ to, payload: payloadOf(id) }]
}

const hybrid = { mode: 'hybrid', place: 'Back room, 12 Main Street', joinUrl: 'https://meet.example.org/coffee' }

/** The upcoming event, a day earlier. */
const beforeMove = {
  startsAt: '2099-07-09T01:00:00Z',
  endsAt: '2099-07-09T02:00:00Z',
  timeZone: 'America/Los_Angeles',
  place: null,
  link: false,
}

async function newOrganizer({ site }: Scene) {
  const id = randomUUID()
  await site.client.query(`INSERT INTO "Person" ("id", "email", "name", "role") VALUES ($1, $2, 'Olga', 'organizer')`, [
    id,
    emailOf(id),
  ])
  return { id, to: emailOf(id) }
}

/** An organizer's calendar invite. Without `eventSequence`, it is canceled, and they no longer own the event. */
async function organizerInvite(scene: Scene, eventSequence: number | null) {
  const [event, { id, to }] = [await meeting(scene.site, hybrid), await newOrganizer(scene)]
  await scene.site.client.query(
    `WITH owned AS (INSERT INTO "Owner" ("id", "personId", "eventId") SELECT $1::uuid, $1::uuid, $2::uuid WHERE $3::int IS NOT NULL)
     INSERT INTO "OrganizerInvite" ("personId", "eventId", "sequence", "eventSequence", "uid", "title", "startsAt", "endsAt")
     SELECT $1, "id", 0, $3, 'organizer@example.org', "title", "startsAt", "endsAt" FROM "Event" WHERE "id" = $2`,
    [id, event.id, eventSequence],
  )
  return [{ to, payload: { eventId: event.id, sequence: 0 } }]
}

async function reminder(scene: Scene, name: 'week' | 'day' | 'hour', inDays: number) {
  const startsAt = new Date(Date.now() + inDays * day)
  const times = { startsAt, endsAt: new Date(startsAt.getTime() + day / 24) }
  const { to, id } = await guest(scene, await meeting(scene.site, { ...hybrid, ...times }))
  return { to, payload: { rsvpId: id, reminder: name }, variant: name }
}

async function notesRequest({ site, world }: Scene) {
  const requestId = randomUUID()
  await insert(site, 'NotesRequest', { id: requestId, eventId: world.noted.id, email: emailOf(requestId) })
  return [{ to: emailOf(requestId), payload: { requestId } }]
}

async function addressChange({ site, world }: Scene, confirmed: Date | null): Promise<{ changeId: string }> {
  const changeId = randomUUID()
  const personId = world.personIds.member
  const addresses = { oldEmail: emailOf(personId), newEmail: emailOf(changeId) }
  const times = { expiresAt: soon(), oldConfirmedAt: confirmed, newConfirmedAt: confirmed }
  await insert(site, 'AddressChange', { id: changeId, personId, sessionId: randomUUID(), ...addresses, ...times })
  return { changeId }
}

async function offer({ site }: Scene, change: object): Promise<{ offerId: string }> {
  const offerId = randomUUID()
  const said = { kind: 'volunteer', name: 'A row of roles', email: emailOf(offerId), answers: { help: 'All.' } }
  await insert(site, 'Offer', { id: offerId, ...said, ...change })
  return { offerId }
}

async function subscription({ site }: Scene): Promise<{ to: string; subscriptionId: string }> {
  const subscriptionId = randomUUID()
  const agreed = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await insert(site, 'Subscription', { id: subscriptionId, email: emailOf(subscriptionId), ...agreed })
  return { to: emailOf(subscriptionId), subscriptionId }
}

async function addedSubscriber(scene: Scene): Promise<Due<'notes-to-subscriber'>[]> {
  const [requestId, now] = [randomUUID(), new Date()]
  const { to } = await subscription(scene)
  const added = { byOrganizer: true, confirmedAt: now, sentAt: now }
  await insert(scene.site, 'NotesRequest', { id: requestId, eventId: scene.world.noted.id, email: to, ...added })
  return [{ to, payload: { requestId } }]
}

async function newLink(scene: Scene): Promise<Due<'notes-link'>[]> {
  const now = new Date()
  // Long ago, so that no other email tells of it as the last or the next event.
  const times = { startsAt: new Date('2001-01-01T18:00Z'), endsAt: new Date('2001-01-01T19:00Z') }
  const { id: eventId } = await meeting(scene.site, times)
  const text = { markdown: 'Notes.', tree: { type: 'root', children: [] } }
  await insert(scene.site, 'Notes', { eventId, ...text, sharedAt: now })
  const { to } = await guest(scene, { id: eventId }, { thankedAt: now })
  const { to: reader } = await subscription(scene)
  await insert(scene.site, 'NotesRequest', { id: randomUUID(), eventId, email: reader, byOrganizer: true, sentAt: now })

  const payload = { eventId, sharedAt: now.toISOString() }
  return [
    { to, payload, variant: 'to-guest' },
    { to: reader, payload, variant: 'to-subscriber' },
  ]
}

async function message(scene: Scene): Promise<Due<'guest-message'>[]> {
  const { site, world } = scene
  const [messageId, now] = [randomUUID(), new Date()]
  const href = `${site.base}/events/${world.event.slug}`
  const link = { type: 'element', tagName: 'a', properties: { href }, children: [{ type: 'text', value: 'Read this' }] }
  const text = { subject: 'Bring a mug', markdown: `[Read this](${href})`, tree: { type: 'root', children: [link] } }
  const sent = { audience: ['going'], sendAt: now, finishedAt: now }
  await insert(site, 'GuestMessage', { id: messageId, eventId: world.event.id, ...text, ...sent })
  const { to, id: rsvpId } = await guest(scene, world.event)
  const { to: reader, subscriptionId } = await subscription(scene)
  return [
    { to, payload: { messageId, rsvpId }, variant: 'to-guest' },
    { to: reader, payload: { messageId, subscriptionId }, variant: 'to-subscriber' },
    { to: emailOf(world.personIds.member), payload: { messageId }, variant: 'to-past-guest' },
    { to: emailOf(world.personIds.member), payload: { messageId, tagged: true }, variant: 'to-tagged' },
    { to: emailOf(world.personIds.organizer), payload: { messageId, test: true }, variant: 'test' },
  ]
}

/** Every kind of email, in each form with other links. Creates what it is about, and returns what the worker needs. */
export const everyMail: { readonly [K in MailKind]: (scene: Scene) => Promise<Due<K>[]> } = {
  'sign-in': async ({ site }) => {
    const requestId = randomUUID()
    const email = emailOf(requestId)
    await insert(site, 'SignInRequest', { id: requestId, email, browser: 'none', expiresAt: soon() })
    return [{ to: email, payload: { requestId } }]
  },
  'report-filed': async ({ world }) => [
    { to: emailOf(world.personIds.organizer), payload: { reportId: world.report } },
  ],
  'address-from': async (scene) => [
    { to: emailOf(scene.world.personIds.member), payload: await addressChange(scene, null) },
  ],
  'address-to': async (scene) => {
    const payload = await addressChange(scene, null)
    return [{ to: emailOf(payload.changeId), payload }]
  },
  'address-changed': async (scene) => [
    { to: emailOf(scene.world.personIds.member), payload: await addressChange(scene, new Date()) },
  ],
  'seat-returned': async ({ world }) => [
    { to: emailOf(randomUUID()), payload: { eventId: world.event.id, sequence: 1 } },
  ],
  farewell: async () => [{ to: emailOf(randomUUID()), payload: {} }],
  'rsvp-request': async ({ site, world }) => {
    const requestId = randomUUID()
    const email = emailOf(requestId)
    await insert(site, 'RsvpRequest', {
      id: requestId,
      eventId: world.event.id,
      email,
      name: 'A role',
      browser: 'none',
    })
    return [{ to: email, payload: { requestId } }]
  },
  'rsvp-link': async (scene) => {
    const { to } = await guest(scene, scene.world.event)
    return [{ to, payload: { eventId: scene.world.event.id } }]
  },
  'rsvp-confirmed': (scene) => about(scene, (rsvpId) => ({ rsvpId, sequence: 0 })),
  'rsvp-waitlisted': (scene) => about(scene, (rsvpId) => ({ rsvpId }), { status: 'waitlisted' }),
  'rsvp-seated': (scene) => about(scene, (rsvpId) => ({ rsvpId, sequence: 0 })),
  'rsvp-cancelled': (scene) => about(scene, (rsvpId) => ({ rsvpId, sequence: null }), { status: 'cancelled' }),
  'seat-offered': (scene) => {
    const until = soon()
    const offered = { status: 'waitlisted', offeredUntil: until }
    return about(scene, (rsvpId) => ({ rsvpId, until: until.toISOString() }), offered)
  },
  'approval-needed': async (scene) => {
    await guest(scene, scene.world.event, { status: 'waitlisted', awaitsApproval: true })
    return [{ to: emailOf(scene.world.personIds.organizer), payload: {} }]
  },
  'event-changed': (scene) => about(scene, (rsvpId) => ({ rsvpId, sequence: 0, before: beforeMove })),
  'event-cancelled': async (scene) => {
    const { to, id: rsvpId } = await guest(scene, scene.world.cancelled)
    return [{ to, payload: { rsvpId, sequence: null } }]
  },
  'event-restored': (scene) => about(scene, (rsvpId) => ({ rsvpId, sequence: 0 })),
  'event-deleted': async ({ world }) => [{ to: emailOf(world.moderatorId), payload: { title: 'Tea' } }],
  'role-news': async ({ world }) => [
    { to: emailOf(world.moderatorId), payload: { eventId: world.event.id, news: 'restored' } },
  ],
  'invitation-changed': async (scene) => {
    const { event, cancelled } = scene.world
    const { to } = await subscription(scene)
    for (const { id } of [event, cancelled]) await insert(scene.site, 'Invitation', { eventId: id, email: to })
    return [
      { to, payload: { eventId: event.id, news: 'restored' }, variant: 'restored' },
      { to, payload: { eventId: cancelled.id, news: 'cancelled' }, variant: 'canceled' },
    ]
  },
  'series-changed': (scene) =>
    about(scene, (rsvpId) => ({
      parts: (['event-changed', 'rsvp-seated'] as const).map((kind) => ({ kind, payload: { rsvpId, sequence: 0 } })),
    })),
  'time-corrected': (scene) =>
    about(
      scene,
      (rsvpId) => ({ parts: [{ kind: 'event-changed', payload: { rsvpId, sequence: 0, corrected: true } }] }),
      { timeZone: 'America/New_York' },
    ),
  'series-booked': async ({ site, world }) => {
    const regular = { seriesId: world.series, personId: randomUUID() }
    const to = emailOf(regular.personId)
    await insert(site, 'Person', { id: regular.personId, email: to, name: 'A role' })
    await insert(site, 'SeriesRegular', regular)
    return [{ to, payload: { ...regular, bookedAt: new Date().toISOString() } }]
  },
  'regular-unsubscribed': async ({ site, world }) => {
    const personId = randomUUID()
    const to = emailOf(personId)
    await insert(site, 'Person', { id: personId, email: to, name: 'A role' })
    return [{ to, payload: { seriesIds: [world.series], personId } }]
  },
  'regular-ended': async ({ site, world }) => {
    const personId = randomUUID()
    const to = emailOf(personId)
    await insert(site, 'Person', { id: personId, email: to, name: 'A role' })
    return [{ to, payload: { seriesId: world.series, personId } }]
  },
  'series-quiet': async (scene) => {
    await scene.site.client.query('UPDATE "Series" SET "quietSince" = now() WHERE "id" = $1', [scene.world.series])
    return [{ to: (await newOrganizer(scene)).to, payload: { seriesId: scene.world.series } }]
  },
  'event-reminder': async (scene) => [
    await reminder(scene, 'week', 5),
    await reminder(scene, 'day', 0.5),
    await reminder(scene, 'hour', 0.04),
  ],
  'event-thanks': async (scene) => {
    const { to, id: rsvpId } = await guest(scene, scene.world.noted, { thankedAt: new Date() })
    return [{ to, payload: { rsvpId } }]
  },
  'notes-request': notesRequest,
  'notes-sent': notesRequest,
  'notes-to-subscriber': addedSubscriber,
  'notes-link': newLink,
  'guest-message': message,
  'event-announced': async (scene) => {
    const { to, subscriptionId } = await subscription(scene)
    return [{ to, payload: { eventId: scene.world.event.id, subscriptionId } }]
  },
  'moderator-chosen': async ({ site, world }) => {
    const invited = emailOf(randomUUID())
    await insert(site, 'ModeratorInvitation', { eventId: world.event.id, email: invited })
    return [
      { to: emailOf(world.moderatorId), payload: { eventId: world.event.id } },
      { to: emailOf(world.moderatorId), payload: { eventId: world.past.id }, variant: 'past-event' },
      { to: invited, payload: { eventId: world.event.id, published: true }, variant: 'published-without-account' },
    ]
  },
  'moderator-released': async ({ world }) => [
    { to: emailOf(world.personIds.member), payload: { eventId: world.event.id } },
  ],
  'moderator-deleted': async ({ site, world }) => {
    const to = emailOf(world.personIds.organizer)
    // Later than every other event, so that the list has one order.
    const times = { startsAt: new Date('2199-01-11T02:00:00Z'), endsAt: new Date('2199-01-11T03:00:00Z') }
    const other = await meeting(site, { ...hybrid, ...times, date: '2199-01-10', status: 'draft' })
    return [
      { to, payload: { eventIds: [other.id] } },
      { to, payload: { eventIds: [world.event.id, other.id] }, variant: 'several-events' },
    ]
  },
  'event-role-assigned': async (scene) => {
    const { to, id } = await guest(scene, scene.world.event)
    const role = 'host'
    const { client } = scene.site
    await client.query(
      'INSERT INTO "EventRole" ("eventId", "personId", "role") SELECT "eventId", "personId", $2 FROM "Rsvp" WHERE "id" = $1',
      [id, role],
    )
    return [{ to, payload: { eventId: scene.world.event.id, role } }]
  },
  'organizer-invited': (scene) => organizerInvite(scene, 0),
  'organizer-uninvited': (scene) => organizerInvite(scene, null),
  'invitation-due': async (scene) => {
    const event = await meeting(scene.site, { ...hybrid, inviteDays: 1 })
    return [{ to: (await newOrganizer(scene)).to, payload: { eventId: event.id } }]
  },
  'role-reminder': async (scene) => {
    const startsAt = new Date(Date.now() + 5 * day)
    const times = { startsAt, endsAt: new Date(startsAt.getTime() + day / 24) }
    // Switched off, so that the worker sends none on its own.
    const event = await meeting(scene.site, { ...hybrid, ...times, mutedReminders: ['week', 'day'] })
    // The email leads to its board, which the first look creates.
    await fetch(`${scene.site.base}/api/boards/${event.id}`)
    const waiting = { status: 'waitlisted' }
    const [moderator, host] = [await guest(scene, event, waiting), await guest(scene, event, waiting)]
    const hostWithoutRsvp = await guest(scene, event, { status: 'cancelled' })
    const invited = emailOf(randomUUID())
    const { client } = scene.site
    const person = 'SELECT "eventId", "personId" FROM "Rsvp" WHERE "id" = $1'
    await client.query(`INSERT INTO "EventModerator" ("eventId", "personId") ${person}`, [moderator.id])
    for (const { id } of [host, hostWithoutRsvp])
      await client.query(
        `INSERT INTO "EventRole" ("eventId", "personId", "role") SELECT *, 'host' FROM (${person}) r`,
        [id],
      )
    await insert(scene.site, 'ModeratorInvitation', { eventId: event.id, email: invited })
    const payload = { eventId: event.id, reminder: 'week' as const, startsAt: startsAt.toISOString() }
    return [
      { to: moderator.to, payload, variant: 'moderator' },
      { to: host.to, payload, variant: 'host-on-waitlist' },
      { to: hostWithoutRsvp.to, payload, variant: 'host' },
      { to: invited, payload, variant: 'without-account' },
    ]
  },
  'event-role-removed': async ({ world }) => [
    { to: emailOf(world.personIds.member), payload: { eventId: world.event.id, role: 'host' } },
  ],
  'event-roles-changed': async ({ world }) => [
    {
      to: emailOf(world.personIds.organizer),
      payload: { eventId: world.event.id, roles: ['host'], change: 'claimed' },
    },
  ],
  'site-problem': async ({ site, world }) => {
    // Seen in the future, so that the site does not take it for over.
    const problem = { name: randomUUID(), title: 'The disk is full', advice: 'Make room.' }
    await insert(site, 'SiteProblem', { ...problem, foundAt: new Date(), seenAt: soon() })
    return [{ to: emailOf(world.personIds.organizer), payload: { check: problem.name } }]
  },
  'site-restored': async ({ site, world }) => {
    const auditEntryId = randomUUID()
    const detail = { by: 'command-line', madeAt: new Date(Date.now() - day) }
    await insert(site, 'AuditEntry', { id: auditEntryId, act: 'backup-restored', subject: 'site', detail })
    return [{ to: emailOf(world.personIds.organizer), payload: { auditEntryId } }]
  },
  'notes-drafted': async ({ world }) => [
    { to: emailOf(world.personIds.organizer), payload: { eventId: world.event.id } },
  ],
  'handed-over': async ({ world }) => [
    { to: emailOf(world.personIds.organizer), payload: { fromId: world.bystander.id } },
    {
      to: emailOf(world.personIds.organizer),
      payload: { fromId: world.bystander.id, stoppedTokens: ['Ημερολόγιο'] },
      variant: 'with-tokens',
    },
  ],
  'role-changed': async ({ world }) => [
    { to: emailOf(world.personIds.organizer), payload: { role: 'organizer' }, variant: 'to-organizer' },
    { to: emailOf(world.personIds.member), payload: { role: 'member' }, variant: 'to-member' },
  ],
  'offer-request': async (scene) => {
    const payload = await offer(scene, {})
    return [{ to: emailOf(payload.offerId), payload }]
  },
  'offer-arrived': async (scene) => {
    // One that came last is named, and earlier ones are only counted.
    const latest = await offer(scene, { confirmedAt: soon() })
    const to = emailOf(scene.world.personIds.organizer)
    return [
      { to, payload: latest },
      { to, payload: { offerId: scene.world.offer }, variant: 'several' },
    ]
  },
  'offer-answered': async (scene) => {
    const payload = await offer(scene, { confirmedAt: new Date(), state: 'answered', answer: 'Gladly.' })
    return [{ to: emailOf(payload.offerId), payload }]
  },
  'offer-email': async (scene) => {
    const { offerId } = await offer(scene, { confirmedAt: new Date(), state: 'answered', answer: 'Gladly.' })
    const messageId = randomUUID()
    await insert(scene.site, 'OfferMessage', { id: messageId, offerId, kind: 'email', text: 'In March?' })
    return [{ to: emailOf(offerId), payload: { offerId, messageId } }]
  },
  'subscriber-asked': async ({ site }) => {
    const requestId = randomUUID()
    const email = emailOf(requestId)
    await insert(site, 'SubscriptionRequest', {
      id: requestId,
      email,
      source: 'import-confirmed',
      importedFrom: 'Our form',
    })
    return [{ to: email, payload: { requestId, source: 'Our form', message: 'We moved.' } }]
  },
  'guest-asked': async ({ site, world }) => {
    const requestId = randomUUID()
    const email = emailOf(requestId)
    await insert(site, 'RsvpRequest', { id: requestId, eventId: world.event.id, email, name: '' })
    return [{ to: email, payload: { requestId, source: 'Our form', message: 'We moved.' } }]
  },
  'subscribe-request': async ({ site }) => {
    const requestId = randomUUID()
    await insert(site, 'SubscriptionRequest', { id: requestId, email: emailOf(requestId), source: 'home' })
    return [{ to: emailOf(requestId), payload: { requestId } }]
  },
  test: async ({ world }) => [
    { to: emailOf(world.personIds.organizer), payload: { personId: world.personIds.organizer ?? '' } },
  ],
}

/** Gives the site's worker an email to send, as `enqueueMail` does. Returns its id. */
export async function sendMail({ client }: Site, kind: string, { to, payload }: Due<MailKind>): Promise<string> {
  const id = randomUUID()
  const row = 'INSERT INTO "OutgoingMail" ("id", "kind", "recipient", "payload") VALUES ($1, $2, $3, $4)'
  await client.query(row, [id, kind, to, payload])
  await client.query(`SELECT graphile_worker.add_job('send-mail', json_build_object('mailId', $1::text))`, [id])
  return id
}
