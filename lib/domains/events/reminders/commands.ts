import { startAllDueAnnouncements } from '#domains/events/invitations/commands'
import { sendDueCalendarInvitations } from '#domains/events/invitations/commands-calendar'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { type Reminder, reminders } from '#domains/events/rules-reminders'
import { enqueueMails, mailBatchSize } from '#domains/mail/outbox'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { transaction } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { updateOrganizerCalendars } from './commands-organizers.ts'
import type { ReminderSwitch } from './schema.ts'
import * as store from './store.ts'
import { findRoleHoldersToRemind } from './store-role-holders.ts'

/** The job `remind-guests`, every few minutes: sends the invitations and reminders that are due. Idempotent, also with two workers. */
export async function sendDueInvitationsAndReminders(): Promise<void> {
  // First, since telling the organizers can delay an invitation, and the regulars' emails with it.
  await startAllDueAnnouncements()
  await sendDueCalendarInvitations()
  await updateOrganizerCalendars()
  for (const reminder of reminders) {
    while ((await remindGuestBatch(reminder)) === mailBatchSize);
    while ((await remindRoleHolderBatch(reminder)) === mailBatchSize);
  }
}

/** The one-hour reminder skips the bulk queue, where it could arrive too late behind thousands of other emails. */
const isBulk = (reminder: Reminder) => reminder !== 'hour'

/** Reminds people who have a role at an event but no seat. */
function remindRoleHolderBatch(reminder: Reminder): Promise<number> {
  return transaction(async (tx) => {
    const roleHolders = await findRoleHoldersToRemind(tx, reminder, mailBatchSize)
    const mails = roleHolders.map(({ eventId, startsAt, email: to }) => ({
      kind: 'role-reminder' as const,
      to,
      payload: { eventId, reminder, startsAt: startsAt.toISOString() },
    }))
    await enqueueMails(tx, mails, { bulk: isBulk(reminder) })
    return roleHolders.length
  })
}

function remindGuestBatch(reminder: Reminder): Promise<number> {
  return transaction(async (tx) => {
    const guests = await store.markDueGuestsReminded(tx, reminder, mailBatchSize)
    const mails = guests.map(({ rsvpId, email: to }) => ({
      kind: 'event-reminder' as const,
      to,
      payload: { rsvpId, reminder },
    }))
    await enqueueMails(tx, mails, { bulk: isBulk(reminder) })
    return guests.length
  })
}

export async function setReminderEnabled(actor: Actor, { id, reminder, to }: ReminderSwitch): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const muted = to === 'off'
    const found = id
      ? await store.setReminderMutedForEvent(tx, id, reminder, muted)
      : await store.setReminderMutedForSite(tx, reminder, muted)
    if (!found)
      return id ? noSuchEvent() : fail('conflict', 'no-site', t('Name the site first, then change its emails.'))
    if (id)
      await recordAuditEntry(tx, actor, { act: 'reminder-switched', subject: 'event', subjectId: id, detail: { to } })
    else await recordAuditEntry(tx, actor, { act: 'settings-saved', subject: 'site' })
    return ok(null)
  })
}
