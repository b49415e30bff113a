import {
  clearBoardAttendance,
  clearParticipantAttendance,
  countVotesOfReturnedGuests,
} from '#domains/board/commands-attendance'
import { closeBoardsLeftOpen } from '#domains/board/commands-close'
import { guestTopics } from '#domains/board/guest-topics'
import { buildCarryOverMailBlocks } from '#domains/board/mail-carry-over'
import { updateSeriesActivity } from '#domains/events/breaks/commands-quiet'
import { quietSeriesMails } from '#domains/events/breaks/mail'
import { correctEventTimes } from '#domains/events/changes/commands-correct-times'
import { changeMails, mergedSeriesMail } from '#domains/events/changes/mail'
import { invitedMails } from '#domains/events/changes/mail-to-invitees'
import { guestMails } from '#domains/events/guests/mail'
import { queueAnnouncementMails } from '#domains/events/invitations/commands'
import { announcementMails } from '#domains/events/invitations/mail'
import { inviteNewSubscriber } from '#domains/events/invitations/new-subscribers'
import { queueMessageMails } from '#domains/events/messages/commands'
import { messageMails } from '#domains/events/messages/mail'
import { listHeldMailsToNewGuests } from '#domains/events/messages/store-waiting'
import { seatRegulars } from '#domains/events/regulars/commands'
import { regularMails } from '#domains/events/regulars/mail'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { reminderMails } from '#domains/events/reminders/mail'
import { organizerMails } from '#domains/events/reminders/mail-organizers'
import { roleHolderMails } from '#domains/events/reminders/mail-role-holders'
import { deletedModeratorMails } from '#domains/events/roles/deleted-moderators'
import { eventRoleMails } from '#domains/events/roles/mail'
import { endRegularsWhoLeft } from '#domains/events/rsvp/commands-end-regular'
import { resendInvitationsToNewEmail } from '#domains/events/rsvp/commands-resend-invitations'
import { eventMails, seatConfirmationTemplates } from '#domains/events/rsvp/mail'
import { seriesMails } from '#domains/events/rsvp/mail-series-booked'
import { approvalMails, queueApprovalMails } from '#domains/events/seats-and-waitlist/approval'
import { fillFreeSeatsFromWaitlist } from '#domains/events/seats-and-waitlist/commands'
import { postPendingRsvpTopics } from '#domains/events/seats-and-waitlist/pending-topics'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { alertMails } from '#domains/health/alert-organizers'
import { releaseHeldMails } from '#domains/mail/daily-limit'
import { testMails } from '#domains/mail/mail-test-message'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { sendQueuedMail } from '#domains/mail/send'
import {
  draftNotesFromBoard,
  redraftAfterDataDeletion,
  redraftNotesAfterRename,
  updateNotesDraft,
} from '#domains/notes/editing/commands-draft-from-board'
import { bringThankYouJobForward, emailNotesToGuests } from '#domains/notes/emails/commands'
import { notesRequestMails, sendRequestedNotes } from '#domains/notes/emails/email-requests'
import { notesMails } from '#domains/notes/emails/mail'
import { addedSubscriberMails } from '#domains/notes/emails/mail-added-subscribers'
import { newLinkMails } from '#domains/notes/emails/mail-new-link'
import { thanksMails } from '#domains/notes/emails/mail-thanks'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { rerenderAllStoredMarkdown } from '#domains/notes/rerender-markdown'
import { queueChatDeliveries } from '#domains/organize/commands-chat-news'
import { queueWebhookDeliveries } from '#domains/organize/commands-webhooks'
import { restoreMails, tellOrganizersOfRestore } from '#domains/organize/restore-notice'
import { finishUnopposedEmailChange } from '#domains/people/account/email-change'
import { reportMails } from '#domains/people/conduct-reports'
import { peopleMails } from '#domains/people/mail'
import { offerMails } from '#domains/people/offers/mail'
import { subscriptionMails } from '#domains/people/subscriptions/mail'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { checkLinks } from '#domains/resources/link-check/link-check'
import { deliverWebhookMessage } from '#domains/site/webhooks/commands'
import { transaction } from '#lib/db/client'
import type { Workers } from '#lib/jobs/worker'

export const mailTemplates: MailTemplates = {
  ...peopleMails,
  ...reportMails,
  ...offerMails,
  ...subscriptionMails,
  ...guestMails,
  ...testMails,
  ...alertMails,
  ...restoreMails,
  ...eventMails,
  ...seriesMails,
  ...regularMails,
  ...quietSeriesMails,
  ...changeMails,
  ...invitedMails,
  'series-changed': (payload, to) => mergedSeriesMail(mailTemplates, payload, to),
  'time-corrected': (payload, to) => mergedSeriesMail(mailTemplates, payload, to),
  ...announcementMails(readTopicTeaser),
  ...reminderMails(readTopicTeaser),
  ...roleHolderMails,
  ...organizerMails(readTopicTeaser),
  ...eventRoleMails,
  ...deletedModeratorMails,
  ...messageMails(readTopicTeaser),
  ...approvalMails,
  ...seatConfirmationTemplates(buildCarryOverMailBlocks),
  ...notesMails,
  ...thanksMails,
  ...addedSubscriberMails,
  ...newLinkMails,
  ...notesRequestMails,
}

/** The function for each job task. This is the only place that connects domain code to the job queue. */
export const workers: Workers = {
  'send-mail': ({ mailId }, attempt) => sendQueuedMail(mailTemplates, mailId, attempt),
  'release-mails': () => releaseHeldMails(listHeldMailsToNewGuests),
  'board-closed': ({ boardId }) => draftNotesFromBoard(boardId).then(() => bringThankYouJobForward(boardId)),
  'board-changed': ({ boardId }) => updateNotesDraft(boardId),
  'close-boards-left-open': () => closeBoardsLeftOpen(),
  'event-put-off': ({ eventId }) => transaction((tx) => clearBoardAttendance(tx, eventId)),
  'guest-withdrew': (guest) => transaction((tx) => clearParticipantAttendance(tx, guest)),
  'guest-returned': ({ boardId }) => transaction((tx) => countVotesOfReturnedGuests(tx, boardId)),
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
  'correct-times': () => correctEventTimes(),
  // The next two look for quiet series before their own work, since either may be the first job to run after downtime.
  'extend-series': () => correctEventTimes().then(updateSeriesActivity).then(createMissingEventsOfAllSeries),
  // Removes regulars who have left before it invites, since they keep each seat that they are told of.
  'remind-guests': () => updateSeriesActivity().then(endRegularsWhoLeft).then(sendDueInvitationsAndReminders),
  'tell-webhooks': (fact) => queueWebhookDeliveries(fact),
  'tell-chats': (parts) => queueChatDeliveries(parts),
  'send-webhook': ({ deliveryId }, attempt) => deliverWebhookMessage(deliveryId, attempt),
  'render-texts': () => rerenderAllStoredMarkdown(),
  'check-links': () => checkLinks(),
  'finish-email-change': ({ changeId }) => finishUnopposedEmailChange(changeId),
  'renew-invitations': ({ personId }) => resendInvitationsToNewEmail(personId),
  'tell-of-restore': async ({ isSilent }) => {
    if (!isSilent) await correctEventTimes().then(tellOrganizersOfRestore)
  },
  'clean-up': () => purgeExpiredData(),
}
