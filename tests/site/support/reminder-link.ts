import { vi } from 'vitest'
import { everyMail, sendMail } from '#tests/support/mail/every-mail'
import type { Site, World } from '#tests/support/roles/world'
import { linksOf, type SentMail } from '#tests/support/sites/site'

/** Sends a new guest a reminder. Returns their address, and the footer's link to their switch. */
export async function aReminderLink(site: Site, world: World): Promise<{ email: string; url: string }> {
  const [due] = await everyMail['event-reminder']({ site, world })
  if (!due) throw new Error('There is no example of a reminder.')
  const mailId = await sendMail(site, 'event-reminder', due)

  async function findLink(): Promise<string | undefined> {
    const headers = { cookie: world.cookies.organizer }
    const mails = (await (await fetch(`${site.base}/api/local/mail`, { headers })).json()) as SentMail[]
    return mails.flatMap((mail) => (mail.id === mailId ? linksOf(mail) : [])).find((url) => url.includes('/reminders/'))
  }

  return { email: due.to, url: await vi.waitUntil(findLink, { timeout: 30_000 }) }
}
