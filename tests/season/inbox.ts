import ICAL from 'ical.js'
import type { MailPart } from '#domains/mail/payload-and-template-types'
import { db } from '#lib/db/client'
import type { Person, StoredEvent, World } from '#tests/season/world'

/** An event as a calendar program reads it from an attachment. */
export type Entry = {
  eventId: string
  sequence: number
  isOn: boolean
  start: number
  end: number
  text: string
  location: string
  receivedAt: number
}

/** A delivered email. `isBulk` unless it is about the reader's own RSVP, role or account. */
export type Mail = {
  kind: string
  to: string
  subject: string
  text: string
  eventIds: string[]
  /** The event, if the email asks to confirm an RSVP. */
  requestEvent: string | null
  /** The events for which it offers a seat, or that it names because the reader is invited. */
  invitedTo: string[]
  /** By event: its place when the email arrived, or null for online. */
  placesThen: Map<string, string | null>
  entries: Entry[]
  isBulk: boolean
  receivedAt: number
}

type Row = Pick<Mail, 'kind' | 'to' | 'subject' | 'text' | 'requestEvent'> & {
  payload: string
  /** The event of a message, or of requested notes. */
  messageEvent: string | null
  afterNo: boolean
  attachments: { content: string }[]
}

/** Emails put right-to-left titles between these marks. */
const withoutIsolates = (text: string) => text.replace(/[\u2068\u2069]/g, '')

const seatButton = /(?<=(?:Save my seat|Ask for a seat|Join the waitlist)\W+http\S+\/invitation\/)[\w-]+/g

/** Moves new emails from the local mailbox to their readers, and returns them. */
export async function collectMail(world: World): Promise<[Person, Mail][]> {
  const rows = await db().$queryRaw<Row[]>`
    WITH sent AS (DELETE FROM "LocalMail" RETURNING *)
    SELECT m."kind", s."recipient" AS "to", s."subject", s."text", s."attachments", m."payload"::text,
           coalesce(g."eventId", q."eventId") AS "messageEvent", q."afterNo" IS TRUE AS "afterNo",
           (SELECT "eventId" FROM "RsvpRequest" WHERE "id"::text = m."payload"->>'requestId') AS "requestEvent"
      FROM sent s JOIN "OutgoingMail" m ON m."id" = s."id"::uuid
      LEFT JOIN "NotesRequest" q ON m."kind" IN ('notes-sent', 'notes-to-subscriber') AND q."id"::text = m."payload"->>'requestId'
      LEFT JOIN "GuestMessage" g ON g."id"::text = m."payload"->>'messageId' ORDER BY s."createdAt"`
  return rows.flatMap(({ payload, messageEvent, afterNo, attachments, ...row }): [Person, Mail][] => {
    const person = world.people.find(({ name }) => row.to.startsWith(name.toLowerCase()))
    if (!person) return []
    const about = world.events.filter(
      (event) => event.id === messageEvent || [event, ...event.rsvps].some(({ id }) => payload.includes(id)),
    )
    // An email about several events leaves out those that changed again.
    const text = withoutIsolates(row.text)
    const named = about.length > 1 ? about.filter(({ title }) => text.includes(`${title}\n`)) : about
    const stored = JSON.parse(payload)
    const parts: MailPart[] = stored.parts ?? [{ kind: row.kind, payload: stored }]
    const invitations = parts.flatMap((part) =>
      part.kind === 'event-announced' || part.kind === 'invitation-changed' ? part.payload.eventId : [],
    )
    const mail = {
      ...row,
      eventIds: named.map(({ id }) => id),
      invitedTo: [
        ...invitations.filter((id) => named.some((event) => event.id === id)),
        ...(text.match(seatButton) ?? []),
      ],
      placesThen: new Map(world.events.map(({ id, place }) => [id, place])),
      entries: attachments.flatMap(({ content }) => entriesIn(content, world.time)),
      isBulk:
        invitations.length === parts.length || afterNo || (row.kind === 'guest-message' && !payload.includes('rsvpId')),
      receivedAt: world.time,
    }
    person.inbox.push(mail)
    world.history.push(`    ${mail.to} gets “${mail.subject}” (${mail.kind})`)
    return [[person, mail]]
  })
}

/** An invitation promises nothing to someone who has unsubscribed or was blocked since. */
export function mailsSinceOnList({ inbox, offListAt = 0 }: Person): Mail[] {
  return inbox.filter(({ receivedAt }) => receivedAt > offListAt)
}

/** The tokens of the buttons that invite a person to an event, in the emails to their current address. */
export function invitationTokens({ inbox, email }: Person, event: { id: string }): string[] {
  const button = new RegExp(`(?<=/invitation/)${event.id}[\\w.-]+`, 'g')
  return [...new Set(inbox.flatMap(({ to, text }) => (to === email && text.match(button)) || []))]
}

const linkKinds = [
  'rsvp',
  'feedback',
  'j',
  'seat',
  'invitation',
  'undo-series',
  'rejoin-series',
  'unsubscribe',
  'reminders',
  'subscribe',
  'notes-request',
  'offer',
  'address',
  'sign-in/link',
] as const
const linkPattern = new RegExp(`/(${linkKinds.join('|')})/([\\w.-]+\\w)`, 'g')

/** A personal link in an email or its calendar entry. `kind` is the first part of its path. */
export type Link = {
  kind: (typeof linkKinds)[number]
  token: string
  to: string
  event: StoredEvent | undefined
}

/** All links that a person got, also at former addresses. Each comes once, in the order of its latest arrival. */
export function linksOf({ events }: World, { inbox }: Person): Link[] {
  const links = new Map<string, Link>()
  for (const mail of inbox) {
    const text = [mail, ...mail.entries].map((part) => part.text).join('\n')
    for (const [path, kind, token = ''] of text.matchAll(linkPattern)) {
      // The token of a Confirm link names a request, which only the email relates to its event.
      const event =
        events.find((one) => [one, ...one.rsvps].some(({ id }) => token.startsWith(id))) ??
        events.find(({ id }) => id === mail.requestEvent)
      links.delete(mail.to + path)
      links.set(mail.to + path, { kind: kind as Link['kind'], token, to: mail.to, event })
    }
  }
  return [...links.values()]
}

function entriesIn(text: string, receivedAt: number): Entry[] {
  const calendar = new ICAL.Component(ICAL.parse(text))
  return calendar.getAllSubcomponents('vevent').map((part) => {
    const { uid, sequence, startDate, endDate, summary, description, location } = new ICAL.Event(part)
    return {
      eventId: uid.slice(0, uid.indexOf('@')),
      sequence,
      isOn:
        calendar.getFirstPropertyValue('method') !== 'CANCEL' && part.getFirstPropertyValue('status') !== 'CANCELLED',
      start: startDate.toJSDate().getTime(),
      end: endDate.toJSDate().getTime(),
      text: [summary, description, location].join('\n'),
      location,
      receivedAt,
    }
  })
}

/** The calendar at a person's current address, by event. It ignores an update without a higher SEQUENCE. */
export function calendarOf(person: Person): Map<string, Entry> {
  const calendar = new Map<string, Entry>()
  for (const entry of person.inbox.flatMap(({ to, entries }) => (to === person.email ? entries : [])))
    if (entry.sequence > (calendar.get(entry.eventId)?.sequence ?? -1)) calendar.set(entry.eventId, entry)
  return calendar
}
