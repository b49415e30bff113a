import { manageRsvpUrl } from '#domains/events/calendar/queries'
import type { RsvpForMail } from '#domains/events/mail-parts/mail'
import type { MailBlock } from '#domains/mail/render-html-and-text'
import { t } from '#lib/translation/t'
import { readMayJoinOnline } from './store.ts'

/** Leads to the button of that name on the RSVP's page, if the guest has it. */
export async function joinOnlineInsteadBlocks(rsvp: RsvpForMail): Promise<MailBlock[]> {
  if (!(await readMayJoinOnline(rsvp))) return []

  const link = { label: t('Join online instead'), url: `${manageRsvpUrl(rsvp)}#online` }
  return [{ text: t('Can’t be in the room?'), links: [link] }]
}
