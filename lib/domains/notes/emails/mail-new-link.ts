import { readInviteeFooter } from '#domains/events/mail-parts/mail'
import { listEmailed } from '#domains/events/notes-recipients/store-emailed'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, renderMail } from '#domains/mail/render-html-and-text'
import { notesUrlOf } from '#domains/notes/queries-shared-link'
import { readEventWithNotes } from '#domains/notes/store'
import { reminderSwitchLink } from '#domains/people/account/queries-reminder-link'
import { findPersonByEmail } from '#domains/people/person/store'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { t } from '#lib/translation/t'

export const newLinkMails: Pick<MailTemplates, 'notes-link'> = {
  'notes-link': async ({ eventId, sharedAt }, to) => {
    const meeting = await readEventWithNotes(db(), { id: eventId })
    const [reader] = await listEmailed(db(), eventId, to)
    // The organizer meant to send this link, and no later one.
    if (meeting?.notes?.sharedAt?.toISOString() !== sharedAt || !reader?.sharedAs) return null

    const person = await findPersonByEmail(db(), to)
    const subscriptionId = reader.sharedAs === 'subscriber' && (await findActiveSubscriptionId(db(), to))
    const footer = subscriptionId ? await readInviteeFooter(db(), { id: subscriptionId, isSubscriber: true }) : null

    const mail = renderMail(
      t('New link to the notes: {title}', { title: isolateBidi(meeting.event.title) }),
      await getSite(),
      [
        { text: t('The link that we sent you earlier no longer works. Keep this one instead.') },
        { link: { label: t('Read the notes'), url: notesUrlOf(meeting.event, meeting.notes) } },
        ...(footer ? [footer.block] : []),
      ],
      footer?.why ?? t('You got this email because we sent you these notes before.'),
      person ? reminderSwitchLink(person) : undefined,
    )
    return footer ? { ...mail, headers: footer.headers } : mail
  },
}
