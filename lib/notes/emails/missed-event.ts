import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { findInvitee, inviteesSql } from '#lib/events/invitations/store-invitees'
import { readInviteeFooter } from '#lib/events/mail-parts/mail'
import { enqueueMails } from '#lib/mail/outbox'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { isolateBidi, renderMail } from '#lib/mail/render-html-and-text'
import { readEventWithNotes } from '#lib/notes/store'
import { findPersonByEmail } from '#lib/people/person/store'
import { getSite } from '#lib/site/queries'
import { t } from '#lib/translation/t'
import { highlightBlocks, inviteToNextEvent, notesAndRecordingLinks } from './mail-blocks.ts'

/**
 * Emails a past event's published notes to subscribers who couldn't make it. Those who also asked for the notes get only
 * that email. Idempotent, even with two workers.
 */
export async function sendNotesOfMissedEvent(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    const due = await tx.$queryRaw<{ email: string }[]>`
      WITH due AS (
        UPDATE "Invitation" SET "gotNotes" = true
         WHERE "eventId" = ${eventId}::uuid AND NOT "gotNotes"
           AND "email" IN (SELECT v."email" FROM ${inviteesSql(eventId)} v WHERE v."answer" = 'declined' AND v."isSubscriber")
           AND EXISTS (SELECT FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id" WHERE e."id" = ${eventId}::uuid
                          AND e."status" = 'published' AND e."overAt" <= clock_timestamp() AND n."status" = 'published')
        RETURNING "email")
      SELECT "email" FROM due
      EXCEPT SELECT "email" FROM "NotesRequest" WHERE "eventId" = ${eventId}::uuid AND "confirmedAt" IS NOT NULL`

    const mails = due.map(({ email: to }) => ({ kind: 'notes-missed' as const, to, payload: { eventId } }))
    await enqueueMails(tx, mails, { bulk: true })
  })
}

export const missedEventMails: Pick<MailTemplates, 'notes-missed'> = {
  'notes-missed': async ({ eventId }, to) => {
    const invitee = await findInvitee(db(), eventId, to)
    if (!invitee?.isSubscriber) return null

    const event = await db().event.findUnique({ where: { id: eventId, status: 'published' } })
    const notes = (await readEventWithNotes(db(), { id: eventId }))?.notes
    if (!event || notes?.status !== 'published') {
      // They get the notes at the next publication.
      await db().invitation.updateMany({ where: { eventId, email: to }, data: { gotNotes: false } })
      return null
    }

    const site = await getSite(visitor)
    const { why, block, headers } = await readInviteeFooter(db(), invitee)
    // RSVPs to the next event are found by the person's id.
    const guest = (await findPersonByEmail(db(), to)) ?? invitee

    const mail = renderMail(
      t('Notes: {title}', { title: isolateBidi(event.title) }),
      site,
      [
        { text: t('Sorry you couldn’t make it.') },
        ...highlightBlocks(notes.tree),
        ...(await inviteToNextEvent(event, site.hourCycle, guest)),
        {
          text: t('The notes are on our site.'),
          links: notesAndRecordingLinks(t('Read the notes'), event, notes.extras),
        },
        block,
      ],
      why,
    )
    return { ...mail, headers }
  },
}
