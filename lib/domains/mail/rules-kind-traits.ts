import type { MailKind } from './payload-and-template-types.ts'

/** A way in which a kind of email is treated differently from the others. */
type MailTrait =
  /**
   * A person asks for it. It goes even to a blocked address, since that may be working again. If the mail server
   * refuses it, the address is not blocked.
   */
  | 'requested'
  /** Its link signs someone in or confirms an address. Organizers can't resend it; people request a new one. */
  | 'never-resent'
  /** It verifies or concerns one specific address, and so is never redirected to a person's new one. */
  | 'address-specific'
  /** It goes to someone whose data was deleted. Its delivery record is deleted once delivery succeeds or fails. */
  | 'after-deletion'
  /**
   * If it only reached the local mailbox, its record is deleted when the site goes online, instead of being marked as
   * failed: the email is created again, or is out of date.
   */
  | 'discarded-after-local-mode'
  /**
   * A site for members only sends it even to someone who may not join, such as a new address or a deleted person. It
   * tells them nothing new about the community, except what an organizer wrote to them.
   */
  | 'also-to-strangers'
  /** It goes to a whole list that hasn't confirmed yet, so it uses the broadcast server, as emails to subscribers do. */
  | 'to-imported-list'

const traitsByKind: Readonly<Record<MailKind, readonly MailTrait[]>> = {
  'sign-in': ['requested', 'never-resent', 'address-specific', 'discarded-after-local-mode'],
  'report-filed': [],
  'address-from': ['requested', 'never-resent', 'address-specific'],
  'address-to': ['requested', 'never-resent', 'address-specific', 'also-to-strangers'],
  'address-changed': ['address-specific', 'also-to-strangers'],
  'seat-returned': ['after-deletion', 'also-to-strangers'],
  farewell: ['after-deletion', 'also-to-strangers'],
  'rsvp-request': ['requested', 'address-specific'],
  'rsvp-link': ['requested'],
  'rsvp-confirmed': [],
  'rsvp-waitlisted': [],
  'rsvp-seated': [],
  'rsvp-cancelled': [],
  'seat-offered': [],
  'approval-needed': [],
  'event-changed': [],
  'event-cancelled': [],
  'event-restored': [],
  'event-deleted': [],
  'role-news': [],
  'invitation-changed': ['discarded-after-local-mode'],
  'series-changed': [],
  'time-corrected': [],
  'series-booked': [],
  'regular-ended': [],
  'regular-unsubscribed': [],
  'event-reminder': [],
  'role-reminder': [],
  'organizer-invited': ['discarded-after-local-mode'],
  'organizer-uninvited': ['discarded-after-local-mode'],
  'invitation-due': ['discarded-after-local-mode'],
  'series-quiet': ['discarded-after-local-mode'],
  'event-thanks': [],
  'notes-request': ['requested', 'address-specific'],
  'notes-sent': [],
  'notes-to-subscriber': [],
  'notes-link': [],
  'guest-message': [],
  'event-announced': ['discarded-after-local-mode'],
  'moderator-chosen': [],
  'moderator-released': [],
  'moderator-deleted': [],
  'event-role-assigned': [],
  'event-role-removed': [],
  'event-roles-changed': [],
  'site-problem': ['discarded-after-local-mode'],
  'site-restored': ['discarded-after-local-mode'],
  'notes-drafted': [],
  'role-changed': [],
  'handed-over': [],
  'offer-request': ['requested', 'address-specific'],
  'offer-arrived': [],
  'offer-answered': ['also-to-strangers'],
  'offer-email': ['also-to-strangers'],
  'subscribe-request': ['requested', 'address-specific'],
  'subscriber-asked': ['to-imported-list'],
  'guest-asked': ['to-imported-list'],
  test: ['requested', 'discarded-after-local-mode', 'also-to-strangers'],
}

/** Takes the kind as it is stored. One that this version doesn't know has no traits. */
export function hasMailTrait(kind: string, trait: MailTrait): boolean {
  return Object.hasOwn(traitsByKind, kind) && traitsByKind[kind as MailKind].includes(trait)
}

export function mailKindsWith(trait: MailTrait): MailKind[] {
  const kinds = Object.keys(traitsByKind) as MailKind[]
  return kinds.filter((kind) => hasMailTrait(kind, trait))
}
