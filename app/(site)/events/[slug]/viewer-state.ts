import { type MemberRsvpActions, type RsvpCardProps, rsvpCardState } from '#components/events/rsvp/rsvp-card.tsx'
import type { EventPageData } from './load-event-page.ts'

/** What an event's page offers one viewer, and in which order. */
export type ViewerState = {
  card: RsvpCardProps
  /** Whether people are meeting now: by the clock, or on the board. */
  live: boolean
  /** A button near the top that leads to the RSVP form. */
  shortcut: { href: string; label: string } | null
  /** Newcomers read the summary before the RSVP card. Guests see their own RSVP first. */
  summaryComesFirst: boolean
  /** Whether phones show the RSVP card at the end of the page, since a button at the top stands in for it. */
  cardComesLast: boolean
  /** Whether joining the meeting matters more than the RSVP card. Not for someone who needs the card to get in. */
  cardIsSecondChoice: boolean
  offersFutureEvents: boolean
  mayTakeRoles: boolean
}

/** Decides the viewer's state from the loaded data alone. `actions` are only handed on to the RSVP card. */
export function viewerStateOf(page: EventPageData, actions: MemberRsvpActions): ViewerState {
  const { actor, preview, upcoming, query } = page
  const join = upcoming?.join ?? null
  const card = rsvpCardOf(page, actions)
  const { isNew: mayRsvp, title } = rsvpCardState(card)

  const live = upcoming?.meetingIsOpen || page.gathering.board?.live === true
  const shortcut = mayRsvp && !hasJustSentForm(page) ? shortcutToForm(title) : null

  return {
    card,
    live,
    shortcut,
    summaryComesFirst: !upcoming || (mayRsvp && !upcoming.code),
    cardComesLast: shortcut !== null && join === null,
    cardIsSecondChoice: (live || join !== null) && join?.kind !== 'get-link',
    offersFutureEvents: query.said === 'yes' || Boolean(query.chose),
    mayTakeRoles: !preview && actor.kind === 'member',
  }
}

function hasJustSentForm({ query, upcoming }: EventPageData): boolean {
  return Boolean(query.sent || upcoming?.code || upcoming?.rsvpDraft || upcoming?.resendDraft)
}

/** A phone's first screen has no room for the RSVP form, so a button links to the form below the description. */
function shortcutToForm(cardTitle: string): ViewerState['shortcut'] {
  return { href: '#rsvp', label: cardTitle }
}

function rsvpCardOf(page: EventPageData, actions: MemberRsvpActions): RsvpCardProps {
  const { upcoming, query } = page

  return {
    event: page.event,
    board: page.gathering.board,
    past: page.past,
    member: memberOf(page, actions),
    remembered: upcoming?.remembered ?? null,
    draft: upcoming?.rsvpDraft ?? null,
    againDraft: upcoming?.resendDraft ?? null,
    lacksCall: upcoming?.join?.kind === 'get-link' || upcoming?.join?.kind === 'email-link',
    sent: sentEmailOf(page),
    sentTo: upcoming?.sentTo ?? null,
    code: upcoming?.code ?? null,
    later: query.said === 'later',
    mailbox: upcoming?.mailbox ?? null,
  }
}

/** Null for a visitor, and for an organizer who previews a draft. */
function memberOf(page: EventPageData, actions: MemberRsvpActions): RsvpCardProps['member'] {
  const { actor, upcoming } = page
  if (actor.kind !== 'member' || page.preview) return null

  return {
    name: actor.name,
    email: actor.email,
    acts: actions,
    subscribed: page.subscribed ?? false,
    nameChoice: upcoming?.nameChoice ?? null,
    link: upcoming?.rsvpLink ?? null,
    // The roles that the member would lose by canceling. Moderators keep their role.
    roles: page.roles.flatMap(({ role, mine }) => (mine && role !== 'moderator' ? [role] : [])),
    undo: upcoming?.undo ?? null,
    declined: upcoming?.declined ?? null,
  }
}

function sentEmailOf({ query: { sent }, upcoming }: EventPageData): RsvpCardProps['sent'] {
  if (upcoming?.code) return 'request'
  if (sent === undefined) return null

  return sent === 'link' || sent === 'other' ? sent : 'request'
}
