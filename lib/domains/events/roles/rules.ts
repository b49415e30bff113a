import { type EventState, isPublishedAndUpcoming } from '#domains/events/rules-status'
import { fail } from '#lib/result'
import { t } from '#lib/translation/t'

/** What members can do at an event. Moderators run the board, note-takers edit the draft of the notes, hosts check guests in. */
export const eventRoles = ['moderator', 'note-taker', 'host', 'speaker'] as const
export type EventRole = (typeof eventRoles)[number]

/** The field of an event or series that says how many people it needs for a role. */
export const wantedFields = {
  moderator: 'wantedModerators',
  'note-taker': 'wantedNoteTakers',
  host: 'wantedHosts',
  speaker: 'wantedSpeakers',
} as const satisfies Record<EventRole, string>

/** How many people an event or series needs for each role. */
export type WantedRoles = Record<(typeof wantedFields)[EventRole], number>

/** How many more people an event needs for each role; none once it is over or canceled. */
export function unfilledRoleCountsOf(
  event: WantedRoles & EventState,
  taken: Readonly<Record<EventRole, number>>,
  now: Date,
): Record<EventRole, number> {
  const isOpen = isPublishedAndUpcoming(event, now)
  const open = (role: EventRole) => (isOpen ? Math.max(0, event[wantedFields[role]] - taken[role]) : 0)
  return {
    moderator: open('moderator'),
    'note-taker': open('note-taker'),
    host: open('host'),
    speaker: open('speaker'),
  }
}

/**
 * The roles that a guest gets back by undoing their cancellation: those in `freed` that are still open. A role counts
 * as needing at least one person, since an organizer can assign one that the event didn't ask for.
 */
export function filterRestorableRoles(
  event: WantedRoles,
  taken: Readonly<Record<EventRole, number>>,
  freed: readonly string[],
): EventRole[] {
  return eventRoles.filter((role) => freed.includes(role) && taken[role] < Math.max(1, event[wantedFields[role]]))
}

export function roleFilledError(): ReturnType<typeof fail> {
  return fail('conflict', 'role-taken', t('Someone else just took that. Thanks for offering!'))
}

export function roleNeedsSeatError(): ReturnType<typeof fail> {
  return fail('conflict', 'no-seat', t('You need a seat for that. Once you have one, come back and help out.'))
}

export function noSuchRole(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-role', t('You don’t have that role anymore.'))
}

/** The error for accepting a volunteer who withdrew or was declined while the organizer's page was open. */
export function volunteerNotPendingError(): ReturnType<typeof fail> {
  return fail('conflict', 'edited-meanwhile', t('They took their offer back, or someone else declined it.'))
}
