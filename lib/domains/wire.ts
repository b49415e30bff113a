import { clearBoardAttendance, clearParticipantAttendance } from '#lib/board/commands-attendance'
import { guestTopics } from '#lib/board/commands-carry-over'
import { closeBoardsLeftOpen } from '#lib/board/commands-close'
import { buildCarryOverMailBlocks } from '#lib/board/mail-carry-over'
import { transaction } from '#lib/db/client'
import { updateQuietSeries } from '#lib/events/breaks/commands-quiet'
import { quietSeriesMails } from '#lib/events/breaks/mail'
import { changeMails, mergedSeriesMail } from '#lib/events/changes/mail'
import { invitedMails } from '#lib/events/changes/mail-to-invitees'
import { guestMails } from '#lib/events/guests/mail'
import { queueAnnouncementMails } from '#lib/events/invitations/commands'
import { announcementMails } from '#lib/events/invitations/mail'
import { inviteNewSubscriber } from '#lib/events/invitations/new-subscribers'
import { queueMessageMails } from '#lib/events/messages/commands'
import { messageMails } from '#lib/events/messages/mail'
import { queueWebhookDeliveries } from '#lib/events/organize/commands-webhooks'
import { seatRegulars } from '#lib/events/regulars/commands'
import { sendDueInvitationsAndReminders } from '#lib/events/reminders/commands'
import { reminderMails } from '#lib/events/reminders/mail'
import { organizerMails } from '#lib/events/reminders/mail-organizers'
import { roleHolderMails } from '#lib/events/reminders/mail-role-holders'
import { eventRoleMails } from '#lib/events/roles/mail'
import { resendInvitationsToNewEmail } from '#lib/events/rsvp/commands-resend-invitations'
import { eventMails, seatConfirmationTemplates } from '#lib/events/rsvp/mail'
import { seriesMails } from '#lib/events/rsvp/mail-series-booked'
import { approvalMails, queueApprovalMails } from '#lib/events/seats-and-waitlist/approval'
import { fillFreeSeatsFromWaitlist } from '#lib/events/seats-and-waitlist/commands'
import { postPendingRsvpTopics } from '#lib/events/seats-and-waitlist/pending-topics'
import { createMissingEventsOfAllSeries } from '#lib/events/series/commands-create-events'
import { alertMails } from '#lib/health/alert-organizers'
import type { Workers } from '#lib/jobs/worker'
import { testMails } from '#lib/mail/mail-test-message'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { sendQueuedMail } from '#lib/mail/send'
import {
  draftNotesFromBoard,
  redraftAfterDataDeletion,
  redraftNotesAfterRename,
  updateNotesDraft,
} from '#lib/notes/editing/commands-draft-from-board'
import { emailNotesToGuests, sendQueuedThankYouEmailsNow } from '#lib/notes/emails/commands'
import { notesRequestMails, sendRequestedNotes } from '#lib/notes/emails/email-requests'
import { notesMails } from '#lib/notes/emails/mail'
import { thanksMails } from '#lib/notes/emails/mail-thanks'
import { readTopicTeaser } from '#lib/notes/highlights/queries-teaser'
import { rerenderAllStoredMarkdown } from '#lib/notes/rerender-markdown'
import { finishUnopposedEmailChange } from '#lib/people/account/email-change'
import { reportMails } from '#lib/people/conduct-reports'
import { peopleMails } from '#lib/people/mail'
import { offerMails } from '#lib/people/offers/mail'
import { subscriptionMails } from '#lib/people/subscriptions/mail'
import { purgeExpiredData } from '#lib/privacy/purge-expired-data'
import { checkLinks } from '#lib/resources/link-check/link-check'
import { deliverWebhookMessage } from '#lib/site/webhooks/commands'

export const mailTemplates: MailTemplates = {
  ...peopleMails,
  ...reportMails,
  ...offerMails,
  ...subscriptionMails,
  ...guestMails,
  ...testMails,
  ...alertMails,
  ...eventMails,
  ...seriesMails,
  ...quietSeriesMails,
  ...changeMails,
  ...invitedMails,
  'series-changed': (payload, to) => mergedSeriesMail(mailTemplates, payload, to),
  ...announcementMails(readTopicTeaser),
  ...reminderMails(readTopicTeaser),
  ...roleHolderMails,
  ...organizerMails(readTopicTeaser),
  ...eventRoleMails,
  ...messageMails(readTopicTeaser),
  ...approvalMails,
  ...seatConfirmationTemplates(buildCarryOverMailBlocks),
  ...notesMails,
  ...thanksMails,
  ...notesRequestMails,
}

/** The function for each job task. This is the only place that connects domain code to the job queue. */
export const workers: Workers = {
  'send-mail': ({ mailId }, attempt) => sendQueuedMail(mailTemplates, mailId, attempt),
  'board-closed': ({ boardId }) => draftNotesFromBoard(boardId).then(() => sendQueuedThankYouEmailsNow(boardId)),
  'board-changed': ({ boardId }) => updateNotesDraft(boardId),
  'close-boards-left-open': () => closeBoardsLeftOpen(),
  'event-put-off': ({ eventId }) => transaction((tx) => clearBoardAttendance(tx, eventId)),
  'guest-withdrew': (guest) => transaction((tx) => clearParticipantAttendance(tx, guest)),
  'person-renamed': ({ personId }) => redraftNotesAfterRename(personId),
  'redraft-notes': ({ boardId }) => redraftAfterDataDeletion(boardId),
  'announce-event': ({ eventId }) => queueAnnouncementMails(eventId),
  'invite-subscriber': ({ subscriptionId }) => inviteNewSubscriber(subscriptionId),
  'send-message': ({ messageId }) => queueMessageMails(messageId),
  'thank-guests': ({ eventId }) => emailNotesToGuests(eventId),
  'send-requested-notes': ({ eventId }) => sendRequestedNotes(eventId),
  'seat-regulars': ({ eventId }) => seatRegulars(eventId),
  'reconcile-seats': ({ eventId }) => transaction((tx) => fillFreeSeatsFromWaitlist(tx, eventId)),
  'post-topics': ({ rsvpId }) => postPendingRsvpTopics(rsvpId, guestTopics),
  'ask-approval': () => queueApprovalMails(),
  // Both look for quiet series first, since either may be the first job to run after downtime.
  'extend-series': () => updateQuietSeries().then(createMissingEventsOfAllSeries),
  'remind-guests': () => updateQuietSeries().then(sendDueInvitationsAndReminders),
  'tell-webhooks': (fact) => queueWebhookDeliveries(fact),
  'send-webhook': ({ deliveryId }, attempt) => deliverWebhookMessage(deliveryId, attempt),
  'render-texts': () => rerenderAllStoredMarkdown(),
  'check-links': () => checkLinks(),
  'finish-email-change': ({ changeId }) => finishUnopposedEmailChange(changeId),
  'renew-invitations': ({ personId }) => resendInvitationsToNewEmail(personId),
  'clean-up': () => purgeExpiredData(),
}
