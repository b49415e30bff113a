import { guestState } from '#domains/events/rules-guest-state'
import { spreadsheetTime, toSpreadsheetSafeCsv } from '#domains/export/rules-csv'
import { rsvpStateLabels } from '#domains/export/rules-guests'
import { subscribersCsv } from '#domains/export/rules-subscribers'
import type { Subscriber } from '#domains/people/subscriptions/view'
import type { RecordOf } from './schema.ts'

// Not translated in this file: CSV columns.

export type PersonRow = Pick<RecordOf<'people'>, 'email' | 'name' | 'role' | 'tags' | 'createdAt' | 'removedAt'> & {
  unsubscribed: boolean
  bounced: boolean
}

/** A row of the RSVPs' CSV file. `email` and `createdAt` are null for someone who came without an RSVP. */
export type RsvpRow = Pick<RecordOf<'events'>, 'title' | 'date' | 'slug'> &
  Pick<RecordOf<'rsvps'>, 'mode' | 'plusOnes' | 'answers' | 'cameAt'> &
  Pick<RecordOf<'rsvps'>, 'status' | 'awaitsApproval' | 'offeredUntil' | 'cancelledFrom'> & {
    name: string
    email: string | null
    removedAt: string | null
    createdAt: string | null
  }

const dateOf = (instant: string | null) => (instant === null ? null : new Date(instant))
const timeCellOf = (instant: string | null) => instant && spreadsheetTime(new Date(instant))

function emailStateOf({ removedAt, unsubscribed, bounced }: PersonRow): string {
  if (removedAt) return 'blocked'
  if (unsubscribed) return 'unsubscribed'
  return bounced ? 'undeliverable' : 'active'
}

/** People as CSV. The column `state` marks those who must get no emails. */
export function peopleCsv(people: readonly PersonRow[]): string {
  const rows = people.map((person) => ({
    ...person,
    state: emailStateOf(person),
    tags: person.tags.join(', '),
    'joined at (UTC)': timeCellOf(person.createdAt),
  }))
  return toSpreadsheetSafeCsv(rows, ['email', 'name', 'state', 'role', 'tags', 'joined at (UTC)'])
}

/** Subscribers as CSV, in the same format as the download on the Subscribers page. */
export function subscriptionsCsv(subscribers: readonly RecordOf<'subscribers'>[]): string {
  return subscribersCsv(
    subscribers.map((one) => ({
      ...one,
      source: one.source as Subscriber['source'],
      askedAt: new Date(one.askedAt),
      confirmedAt: new Date(one.confirmedAt),
      endedAt: dateOf(one.endedAt),
    })),
  )
}

const rsvpColumns = [
  ...['event', 'date', 'slug', 'name', 'email', 'state', 'joins', 'brings'],
  ...['RSVP’d at (UTC)', 'checked in at (UTC)', 'answers'],
]

export function rsvpsCsv(rsvps: readonly RsvpRow[]): string {
  const rows = rsvps.map((rsvp) => ({
    ...rsvp,
    event: rsvp.title,
    state:
      rsvpStateLabels[
        guestState({ ...rsvp, offeredUntil: dateOf(rsvp.offeredUntil) }, { removedAt: dateOf(rsvp.removedAt) })
      ],
    joins: rsvp.mode,
    brings: rsvp.plusOnes,
    'RSVP’d at (UTC)': timeCellOf(rsvp.createdAt),
    'checked in at (UTC)': timeCellOf(rsvp.cameAt),
    answers: rsvp.answers.map(({ question, answer }) => `${question} ${answer}`).join('\n'),
  }))
  return toSpreadsheetSafeCsv(rows, rsvpColumns)
}
