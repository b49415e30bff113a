/**
 * An event before an edit, with times as ISO strings. `link` says whether the link to join changed; the link itself is not
 * stored. Emails enqueued by an earlier version lack the optional fields.
 */
export type EventBefore = {
  title?: string
  mode?: string
  startsAt: string
  endsAt: string
  timeZone: string
  place: string | null
  link: boolean
  hadLink?: boolean
  /** Whether the details for joining online, such as the passcode, changed. */
  details?: boolean
  /** Whether guests can now choose between in person and online. */
  choice?: boolean
}

/** The data for an email about an edited event: the event before the edit, and the organizer's `note`. */
type EventChangeDetails = { before?: EventBefore; note?: string }

/** The roles that a person can have at an event. Must match lib/domains/events/roles/rules.ts. */
type EventRole = 'moderator' | 'note-taker' | 'host' | 'speaker'

/** The data that each kind of email needs. It is mostly ids, because emails are rendered when they are sent. */
export type MailPayloads = {
  'sign-in': { requestId: string }
  'report-filed': { reportId: string }
  'address-from': { changeId: string }
  'address-to': { changeId: string }
  'address-changed': { changeId: string }
  'seat-returned': { eventId: string; sequence: number }
  farewell: Record<string, never>
  'rsvp-request': { requestId: string }
  /**
   * Sends a guest the link to their RSVP when they ask for it. With `declined`, it instead asks the guest to confirm a
   * “No” in a calendar reply, which came from an address other than theirs and could be forged.
   */
  'rsvp-link': { eventId: string; declined?: true }
  /**
   * `added` means that an organizer put the recipient on the guest list. With `remindsOf`, the email replaces the
   * reminder a week before that start (an ISO string).
   */
  'rsvp-confirmed': { rsvpId: string; sequence: number; regular?: true; added?: true; remindsOf?: string }
  /**
   * Tells a guest that they are on the waitlist. `lost` says whether a change to the event cost them a seat or an
   * offered seat. With `sequence`, the email also removes the event from their calendar.
   */
  'rsvp-waitlisted': EventChangeDetails & {
    rsvpId: string
    changed?: true
    restored?: true
    lost?: 'seat' | 'offer'
    sequence?: number
    regular?: true
    added?: true
  }
  /** Tells a guest that they have a seat. `switched` means that it replaces their other seat, `given` that an organizer gave it. */
  'rsvp-seated': { rsvpId: string; sequence: number; switched?: true; approved?: true; stillWaits?: true; given?: true }
  /** `expired`: the guest didn't accept an offered seat in time. `reason` is what an organizer wrote to them. */
  'rsvp-cancelled': { rsvpId: string; sequence: number | null; byDesk?: true; expired?: true; reason?: string }
  /** Offers a seat to a waitlisted guest. `until` is when the offer expires, as an ISO string. */
  'seat-offered': { rsvpId: string; until: string }
  /** Tells organizers about all RSVPs that are waiting for approval. */
  'approval-needed': Record<string, never>
  'event-changed': { rsvpId: string; sequence: number; corrected?: true } & EventChangeDetails
  'event-cancelled': { rsvpId: string; sequence: number | null }
  'event-restored': { rsvpId: string; sequence: number } & EventChangeDetails
  /** Sent to people who had a role at a deleted draft event. */
  'event-deleted': { title: string }
  /** Tells people who have a role at an event, but no seat, that it was changed, canceled or restored. */
  'role-news': { eventId: string; news: 'changed' | 'cancelled' | 'restored' } & EventChangeDetails
  /** Tells invited people who have not answered that the event was changed, canceled or restored. */
  'invitation-changed': Omit<MailPayloads['role-news'], 'note'>
  /** Combines the emails to one person about a change that affects several events. */
  'series-changed': { parts: MailPart[] }
  /** One person's calendar invites after new zone rules, as parts that are `corrected`. */
  'time-corrected': { parts: MailPart[] }
  /** Tells someone that a link of theirs made them a regular, and lets them undo it. */
  'series-booked': { seriesId: string; personId: string; bookedAt: string }
  'regular-ended': { seriesId: string; personId: string }
  /** After an email app's one-click unsubscribe. */
  'regular-unsubscribed': { seriesIds: string[]; personId: string }
  'event-reminder': { rsvpId: string; reminder: 'week' | 'day' | 'hour' }
  /** Reminds an event's organizers and role holders without a seat. `startsAt` is the start time in the email (ISO string). */
  'role-reminder': { eventId: string; reminder: 'week' | 'day' | 'hour'; startsAt: string }
  /** The calendar invite of an organizer who has no seat at their own event. */
  'organizer-invited': { eventId: string; sequence: number; corrected?: true }
  'organizer-uninvited': { eventId: string; sequence: number }
  /** Tells an organizer that subscribers will soon be invited automatically. */
  'invitation-due': { eventId: string }
  'series-quiet': { seriesId: string }
  'event-thanks': { rsvpId: string }
  'notes-request': { requestId: string }
  'notes-sent': { requestId: string }
  /** To a subscriber whom an organizer added in the notes' editor. */
  'notes-to-subscriber': { requestId: string }
  /** The link that was made at `sharedAt`, for someone who was emailed an earlier one. */
  'notes-link': { eventId: string; sharedAt: string }
  /**
   * An organizer's message. The recipient is a guest (`rsvpId`), a subscriber (`subscriptionId`), someone chosen by a
   * tag (`tagged`), an invited person (`unanswered`), the author (`test`), or otherwise a guest of the last event.
   * `published` means that the event was already published when the email was queued.
   */
  'guest-message': {
    messageId: string
    rsvpId?: string
    subscriptionId?: string
    tagged?: true
    unanswered?: true
    test?: true
    /** What a test shows instead of the saved message. */
    unsaved?: { eventId: string | null; subject: string; markdown: string; audience: string[] }
    published?: true
  }
  /**
   * Announces an event to a subscriber. Without `subscriptionId`, it is a test that an organizer requested. `isFirst` unless
   * another email has invited them.
   */
  'event-announced': {
    eventId: string
    subscriptionId?: string
    isFirst?: boolean
    /** What a test shows instead of the saved note and topics. */
    unsaved?: { inviteNote: string; inviteTopics: string }
  }
  /** `published` is set if the email also reports that the event's draft was published. */
  'moderator-chosen': { eventId: string; published?: true }
  'moderator-released': { eventId: string }
  /** Tells organizers which events lost a moderator whose account was deleted. It holds nothing about that person. */
  'moderator-deleted': { eventIds: string[] }
  'event-role-assigned': { eventId: string; role: EventRole }
  'event-role-removed': { eventId: string; role: EventRole }
  /** Tells organizers which roles a member claimed or gave up. With `stillModerates`, a moderator can't come and keeps the role. */
  'event-roles-changed': { eventId: string; roles: EventRole[]; change: 'claimed' | 'returned'; stillModerates?: true }
  /** Tells organizers about a health check that keeps failing. */
  'site-problem': { check: string }
  'site-restored': { auditEntryId: string }
  /** `saved` means that someone had saved notes before the board closed, so no draft was generated. */
  'notes-drafted': { eventId: string; saved?: boolean }
  'role-changed': { role: 'member' | 'organizer' }
  /** `stoppedTokens` has names rather than ids, since tokens are deleted with their owner's account. */
  'handed-over': { fromId: string; stoppedTokens?: string[] }
  'offer-request': { offerId: string }
  'offer-arrived': { offerId: string }
  'offer-answered': { offerId: string }
  'offer-email': { offerId: string; messageId: string }
  'subscribe-request': { requestId: string }
  /** Sent to people on an imported list. An organizer wrote `message`, and `source` says where the list is from. */
  'subscriber-asked': { requestId: string; source: string; message: string }
  'guest-asked': { requestId: string; source: string; message: string }
  test: { personId: string }
}

export type MailKind = keyof MailPayloads

/** An email of one of these kinds, without its recipient. */
export type MailPart<Kinds extends MailKind = MailKind> = { [K in Kinds]: { kind: K; payload: MailPayloads[K] } }[Kinds]

/** A calendar attachment: iCalendar text and its method (RFC 5546). */
type CalendarPart = { method: 'REQUEST' | 'CANCEL'; text: string }

/** A picture inside an email, which its HTML shows as `cid:<name>`. `png` is the file in base64. */
export type MailPicture = { name: string; png: string }

/** A rendered email without its recipient. `headers` are additional header fields, in ASCII and without line breaks. */
export type RenderedMail = {
  subject: string
  text: string
  html: string
  calendar?: CalendarPart
  /** Calendar files for further events. Each event needs its own, as an invitation has one UID (RFC 5546, 3.2.2). */
  moreCalendars?: readonly CalendarPart[]
  pictures?: readonly MailPicture[]
  /** The sender's name, unless MAIL_FROM gives one. */
  community?: string
  replyTo?: string
  headers?: Readonly<Record<string, string>>
  /** Set by `sendQueuedMail` for a kind with the trait `to-imported-list`. */
  isToImportedList?: boolean
}

/** Renders an email of each kind when it is sent. Returns null if it is out of date, so that it is not sent. */
export type MailTemplates = {
  [K in MailKind]: (payload: MailPayloads[K], to: string, queuedAt?: Date) => Promise<RenderedMail | null>
}
