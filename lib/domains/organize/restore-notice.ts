import { readEventCard } from '#domains/events/mail-parts/mail'
import { getNamedHeldItems, type NamedHeldItem } from '#domains/events/messages/hold-after-restore'
import { publicEvents } from '#domains/events/rules-status'
import { enqueueMails } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite } from '#domains/site/queries'
import { isMembersOnly, type SiteView } from '#domains/site/view'
import { type LastRestore, lastRestoreSql } from '#lib/db/backup/record-restore'
import { db, transaction } from '#lib/db/client'
import { type Event, Prisma } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { formatTimestamp } from '#lib/time/date-format'
import { shortZoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'

// Tells the organizers that the site was restored from a backup. Only they know what happened after that backup.

const maxListedEvents = 10

type ListedItem = { name: string; line: string; url: string }

async function findLastRestore(): Promise<LastRestore | undefined> {
  const [restore] = await db().$queryRaw<LastRestore[]>`${Prisma.raw(lastRestoreSql)}`
  return restore
}

/** Queues one email for each organizer, also if the job runs twice. */
export async function tellOrganizersOfRestore(): Promise<void> {
  const restore = await findLastRestore()
  if (!restore) return

  const kind = 'site-restored'
  const payload = { auditEntryId: restore.id }
  await transaction(async (tx) => {
    if (await tx.outgoingMail.count({ where: { kind, payload: { equals: payload } } })) return

    const organizers = await listOrganizerEmails(tx)
    await enqueueMails(
      tx,
      organizers.map((to) => ({ kind, to, payload })),
    )
  })
}

export const restoreMails: Pick<MailTemplates, 'site-restored'> = {
  'site-restored': async ({ auditEntryId }, to) => {
    // A backup can have an unsent email about an earlier restore.
    const restore = await findLastRestore()
    if (restore?.id !== auditEntryId || !(await listOrganizerEmails(db())).includes(to)) return null

    const site = await getSite()
    const held = await getNamedHeldItems(restore.held)
    const time = `${formatTimestamp(restore.madeAt, site.timeZone, site.hourCycle)} ${shortZoneName(site.timeZone)}`
    return renderMail(
      withLabel(t('Restored from a backup'), isolateBidi(site.name)),
      site,
      [
        {
          news: [
            t('Your site was restored from the backup of {time}. Anything that happened on it after that is lost.', {
              time,
            }),
          ],
        },
        ...whatToRedo(site, held).map((text) => ({ text })),
        { link: { label: t('Open Organize'), url: env().siteUrl + paths.organize() } },
        ...heldItemBlocks(held),
        ...(await readUpcomingEventBlocks(site)),
      ],
      organizerFooter(),
    )
  },
}

function whatToRedo(site: SiteView, held: NamedHeldItem[]): string[] {
  return [
    held.length > 0
      ? t(
          'If the site only moved to another server, just send the invitations and messages that we held. They are listed below.',
        )
      : t('If the site only moved to another server, there is nothing to redo.'),
    t('Repeat later cancellations and changes first. Until then, guests get reminders for the events as they were.'),
    t('Ask guests who RSVP’d or canceled later to do it again. Links for those new RSVPs no longer work.'),
    t(
      'People who unsubscribed, were removed, or deleted their account since then are back. So are earlier roles and revoked access tokens. Remove those again.',
    ),
    ...(isMembersOnly(site) ? [] : [t('The site is public. If you had made it for members only, do that again.')]),
  ]
}

function heldItemBlocks(held: NamedHeldItem[]): MailBlock[] {
  if (held.length === 0) return []

  return [
    { heading: t('Invitations and messages that we held'), profiles: held.map(describeHeldItem) },
    { text: t('These may have gone out after the backup. Send those that didn’t, once you’ve redone the rest.') },
  ]
}

function describeHeldItem({ kind, id, eventId, title, waiting }: NamedHeldItem): ListedItem {
  const listed = (line: string, path: string) => ({ name: title, line, url: env().siteUrl + path })

  if (waiting > 0)
    return listed(
      t('{count, plural, one {# email is} other {# emails are}} left, and listed as failed.', { count: waiting }),
      paths.organizeMail(),
    )

  return kind === 'message'
    ? listed(t('This message is a draft again.'), paths.organizeMessage(eventId, id))
    : listed(t('Its invitation is on hold.'), paths.organizeAnnounce(id))
}

/** Includes canceled events, since an organizer may have restored one after the backup. */
async function readUpcomingEventBlocks(site: SiteView): Promise<MailBlock[]> {
  const where = { ...publicEvents, skippedFrom: null, overAt: { gt: new Date() } }
  const events = await db().event.findMany({
    where,
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
    take: maxListedEvents + 1,
  })
  if (events.length === 0) return [{ text: t('The site has no upcoming events now.') }]

  const listed = await Promise.all(events.slice(0, maxListedEvents).map((event) => describeEvent(event, site)))
  const more = events.length > maxListedEvents ? [{ text: t('Organize lists the later ones.') }] : []
  return [{ heading: t('Upcoming events, as the site has them now'), profiles: listed }, ...more]
}

async function describeEvent(event: Event, site: SiteView): Promise<ListedItem> {
  const { facts, canceled } = await readEventCard(db(), event.id, site)

  return {
    name: canceled ? withLabel(t('Canceled'), isolateBidi(event.title)) : event.title,
    line: facts.filter((fact) => typeof fact === 'string').join(' · '),
    url: env().siteUrl + paths.organizeEvent(event.id),
  }
}
