import { eventCard, eventMailSubjectOf } from '#domains/events/mail-parts/mail'
import { canceledEvents } from '#domains/events/rules-status'
import { enqueueMails } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite, type SiteView } from '#domains/site/queries'
import { type Actor, isOwnEmail } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import type { Event, Prisma } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { formatEventTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { listModeration } from './store.ts'
import { roleNames } from './view.ts'

/**
 * Tells the organizers, except `by`, which events lose this person as a moderator, also as an invited one. Call it before
 * the person's rows are deleted.
 */
export async function notifyOrganizersOfDeletedModerator(
  tx: Tx,
  { personId, addresses }: { personId: string; addresses: string[] },
  by: Actor,
): Promise<void> {
  const events = await listEventsStillToHold(tx, {
    OR: [{ moderators: { some: { personId } } }, { invited: { some: { email: { in: addresses } } } }],
  })
  if (events.length === 0) return

  const payload = { eventIds: events.map(({ id }) => id) }
  const others = (await listOrganizerEmails(tx)).filter((to) => !isOwnEmail(by, to))
  await enqueueMails(
    tx,
    others.map((to) => ({ kind: 'moderator-deleted', to, payload })),
  )
}

/** Soonest first. Running events count, and so do drafts, which would otherwise be published without their moderator. */
function listEventsStillToHold(tx: Tx, where: Prisma.EventWhereInput): Promise<Event[]> {
  return tx.event.findMany({
    where: { ...where, NOT: canceledEvents, overAt: { gt: new Date() } },
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
  })
}

async function readModeratorsLine(eventId: string): Promise<string> {
  const [{ names } = { names: [] }] = await listModeration([eventId])
  if (names.length === 0) return t('It has no moderator now.')

  return withLabel(roleNames().moderator[names.length === 1 ? 'one' : 'many'], names.map(isolateBidi).join(', '))
}

const rolesLinkOf = ({ id }: Event) => ({
  label: t('See who does what'),
  url: env().siteUrl + paths.organizeModerators(id),
})

/** The dates of a series may share their title, so each has its time. */
async function readListedEvent(event: Event, site: SiteView): Promise<MailBlock> {
  const when = formatEventTime({ ...event, hasTime: event.startTime !== null }, site.hourCycle)
  const text = `${isolateBidi(event.title)}\n${when}\n${await readModeratorsLine(event.id)}\n`
  return { text, links: [rolesLinkOf(event)] }
}

async function readOnlyEvent(event: Event, site: SiteView): Promise<MailBlock[]> {
  return [
    await eventCard(event, site, false),
    { text: await readModeratorsLine(event.id) },
    { link: rolesLinkOf(event) },
  ]
}

export const deletedModeratorMails: Pick<MailTemplates, 'moderator-deleted'> = {
  'moderator-deleted': async ({ eventIds }, to) => {
    const events = await listEventsStillToHold(db(), { id: { in: eventIds } })
    const [first] = events
    if (!first || !(await listOrganizerEmails(db())).includes(to)) return null

    const site = await getSite()
    const count = events.length
    const news = {
      text: t('{count, plural, one {This event} other {These events}} lost a moderator, whose account was deleted.', {
        count,
      }),
    }
    if (count === 1) {
      const subject = eventMailSubjectOf(t('A moderator left'), first)
      return renderMail(subject, site, [news, ...(await readOnlyEvent(first, site))], organizerFooter())
    }

    const subject = t('A moderator left {count, plural, one {# event} other {# events}}', { count })
    const listed = await Promise.all(events.map((event) => readListedEvent(event, site)))
    return renderMail(subject, site, [news, ...listed], organizerFooter())
  },
}
