import { clearBoardAttendance } from './board/commands-attendance.ts'
import { guestTopics } from './board/commands-carry.ts'
import { stillInterested } from './board/mail.ts'
import { transaction } from './db/client.ts'
import { writeAnnouncement } from './events/announcements/commands.ts'
import { announcementMails } from './events/announcements/mail.ts'
import { changeMails, seriesMail } from './events/changes/mail.ts'
import { invitedMails } from './events/changes/mail-invited.ts'
import { tellWebhooks } from './events/commands-webhooks.ts'
import { guestMails } from './events/guests/mail.ts'
import { sendMessages } from './events/messages/commands.ts'
import { messageMails } from './events/messages/mail.ts'
import { remindGuests } from './events/reminders/commands.ts'
import { reminderMails } from './events/reminders/mail.ts'
import { roleHolderMails } from './events/reminders/mail-role-holders.ts'
import { eventRoleMails } from './events/roles/mail.ts'
import { approvalMails, askOrganizers } from './events/rsvp/approval.ts'
import { renewInvitations } from './events/rsvp/commands-new-address.ts'
import { postHeldTopics } from './events/rsvp/held-topics.ts'
import { eventMails, seatMails } from './events/rsvp/mail.ts'
import { reconcileSeats } from './events/seats/commands.ts'
import { extendAllSeries } from './events/series/commands-occurrences.ts'
import { seatRegulars } from './events/series/commands-regulars.ts'
import { alertMails } from './health/alerts.ts'
import type { Workers } from './jobs/worker.ts'
import type { MailTemplates } from './mail/kinds.ts'
import { mailMails } from './mail/mail.ts'
import { sendQueuedMail } from './mail/send.ts'
import { draftFromBoard, redraftFromBoard, updateDraft, updateDraftsOfPerson } from './notes/commands.ts'
import { thankGuests, thankSooner } from './notes/commands-thanks.ts'
import { notesMails } from './notes/mail.ts'
import { thanksMails } from './notes/mail-thanks.ts'
import { mailTeaser } from './notes/queries-warm-up.ts'
import { sendRequestedNotes } from './notes/requests/commands.ts'
import { notesRequestMails } from './notes/requests/mail.ts'
import { renderStoredTexts } from './notes/stored-texts/commands.ts'
import { peopleMails } from './people/mail.ts'
import { offerMails } from './people/offers/mail.ts'
import { subscriptionMails } from './people/subscriptions/mail.ts'
import { cleanUp } from './privacy/clean-up.ts'
import { checkLinks } from './resources/link-check/commands.ts'
import { sendWebhook } from './site/webhooks/commands.ts'

/** The templates of all kinds of email. */
export const mailTemplates: MailTemplates = {
  ...peopleMails,
  ...offerMails,
  ...subscriptionMails,
  ...guestMails,
  ...mailMails,
  ...alertMails,
  ...eventMails,
  ...changeMails,
  ...invitedMails,
  'series-changed': (payload, to) => seriesMail(mailTemplates, payload, to),
  ...announcementMails(mailTeaser),
  ...reminderMails(mailTeaser),
  ...roleHolderMails,
  ...eventRoleMails,
  ...messageMails,
  ...approvalMails,
  ...seatMails(stillInterested),
  ...notesMails,
  ...thanksMails,
  ...notesRequestMails,
}

/** The function for each job task. This is the only place that connects domain code to the job queue. */
export const workers: Workers = {
  'send-mail': ({ mailId }, attempt) => sendQueuedMail(mailTemplates, mailId, attempt),
  'board-closed': ({ boardId }) => draftFromBoard(boardId).then(() => thankSooner(boardId)),
  'board-changed': ({ boardId }) => updateDraft(boardId),
  'event-put-off': ({ eventId }) => transaction((tx) => clearBoardAttendance(tx, eventId)),
  'person-renamed': ({ personId }) => updateDraftsOfPerson(personId),
  'redraft-notes': ({ boardId }) => redraftFromBoard(boardId),
  'announce-event': ({ eventId }) => writeAnnouncement(eventId),
  'send-message': ({ messageId }) => sendMessages(messageId),
  'thank-guests': ({ eventId }) => thankGuests(eventId),
  'send-requested-notes': ({ eventId }) => sendRequestedNotes(eventId),
  'seat-regulars': ({ eventId }) => seatRegulars(eventId),
  'reconcile-seats': ({ eventId }) => transaction((tx) => reconcileSeats(tx, eventId)),
  'post-topics': ({ rsvpId }) => postHeldTopics(rsvpId, guestTopics),
  'ask-approval': () => askOrganizers(),
  'extend-series': () => extendAllSeries(),
  'remind-guests': () => remindGuests(),
  'tell-webhooks': (fact) => tellWebhooks(fact),
  'send-webhook': ({ deliveryId }, attempt) => sendWebhook(deliveryId, attempt),
  'render-texts': () => renderStoredTexts(),
  'check-links': () => checkLinks(),
  'renew-invitations': ({ personId }) => renewInvitations(personId),
  'clean-up': () => cleanUp(),
}
