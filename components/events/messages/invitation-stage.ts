import type { AnnouncementState } from '#domains/events/invitations/queries'

/** `waiting` needs an organizer to press Send. `closed` is for an event that is a draft, canceled or over. */
export type InvitationStage = 'waiting' | 'no-recipients' | 'scheduled' | 'held' | 'sent' | 'closed'

export function invitationStageOf(announcement: AnnouncementState): InvitationStage {
  if (announcement.state !== 'open') return announcement.state
  if (announcement.held) return 'held'
  if (announcement.sendsAt) return 'scheduled'

  return announcement.recipients > 0 ? 'waiting' : 'no-recipients'
}

/** How many subscribers would get the invitation now. Once it was sent, those are the newer ones. */
export function invitationRecipientsOf(announcement: AnnouncementState): number {
  if (announcement.state === 'closed') return 0

  return announcement.state === 'open' ? announcement.recipients : announcement.late
}

/** Whether subscribers hear of the event only if an organizer sends the invitation. */
export function isInvitationToWrite(announcement: AnnouncementState): boolean {
  return ['waiting', 'held'].includes(invitationStageOf(announcement)) && invitationRecipientsOf(announcement) > 0
}
