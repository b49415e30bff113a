import { eventCard, eventMailSubjectOf, readEventButton } from '#domains/events/mail-parts/mail'
import { findPersonalMeetingPath } from '#domains/events/meeting-links/meeting-links'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import { findEvent } from '#domains/events/store'
import type { MailPayloads, MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { readPayloadsOfDroppedMails } from '#domains/mail/store-unsent'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { joinWithAnd, withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { roleMailTexts } from './mail-texts.ts'
import { eventRoles, unfilledRoleCountsOf } from './rules.ts'
import * as store from './store.ts'
import { openRolesPhrase, roleNames } from './view.ts'

type Change = MailPayloads['event-roles-changed']

/** A summary of an event's current roles, for the organizers' email. Null once it is over or canceled. */
async function readEventRolesSummary(eventId: string) {
  const event = await findEvent(eventId)
  if (!event || !isPublishedAndUpcoming(event, new Date())) return null
  const { holders, taken } = await store.readRoleHoldersAndCounts(db(), eventId)
  const needed = openRolesPhrase(unfilledRoleCountsOf(event, taken, new Date()))
  const lines = eventRoles.flatMap((role) => {
    const held = holders.filter((holder) => holder.role === role)
    const names = held.map(({ name, email, waits }) =>
      waits ? t('{name} (not accepted yet)', { name: isolateBidi(name || email) }) : isolateBidi(name || email),
    )
    return names.length > 0 ? [withLabel(roleNames()[role][names.length === 1 ? 'one' : 'many'], names.join(', '))] : []
  })
  const absences = (await store.listAbsentModerators(db(), eventId)).map(({ name, email }) =>
    t('{name} can’t make it, and is still a moderator.', { name: isolateBidi(name ?? email) }),
  )
  const who = [...lines, ...absences, ...(needed ? [t('Still needed: {roles}', { roles: needed })] : [])].join('\n')
  const hostWaits = holders.some(({ role, waits }) => role === 'host' && waits)
  return { event, who, hostWaits, url: env().siteUrl + paths.organizeModerators(eventId) }
}

function roleChangeMailTexts(
  { roles, change, stillModerates }: Change,
  hostWaits: boolean,
): { news: string; text: string; button: string } {
  const texts = roles.map((role) => roleMailTexts()[role])
  const only = texts.length === 1 ? texts[0] : undefined
  const names = joinWithAnd(texts.map(({ name }) => name))
  const button = t('See who does what')
  if (change === 'returned')
    return {
      news: only?.returnedSubject ?? t('Your {listOfRoles} can’t make it', { listOfRoles: names }),
      text: stillModerates
        ? t('A moderator can’t come. They keep the role until they give it back or you remove them.')
        : t('Someone gave back a role: {roles}.', { roles: names }),
      button,
    }
  if (roles.includes('moderator'))
    return {
      news: roleMailTexts().moderator.claimedSubject,
      text: t('A member wants to moderate this event. Accept them, and they can run its board.'),
      button: t('Review and accept'),
    }
  const news = only?.claimedSubject ?? t('You have a {listOfRoles}', { listOfRoles: names })
  const text = t('A member claimed a role: {roles}.', { roles: names })
  if (roles.includes('host') && hostWaits)
    return {
      news: t('Someone wants to host'),
      text: `${text} ${t('Accept them, and they can check guests in.')}`,
      button: t('Review and accept'),
    }
  return { news, text, button }
}

/** A moderator may have undone their no, or given the role back, before the email is sent. */
async function withoutOutdatedAbsences(changes: Change[]): Promise<Change[]> {
  const current: Change[] = []
  for (const change of changes)
    if (!change.stillModerates || (await store.listAbsentModerators(db(), change.eventId)).length > 0)
      current.push(change)
  return current
}

const assignedRoleFooterReason = () => t('You got this email because an organizer gave you a role at this event.')

export const eventRoleMails: Pick<MailTemplates, 'event-role-assigned' | 'event-role-removed' | 'event-roles-changed'> =
  {
    'event-role-assigned': async ({ eventId, role }, to) => {
      const found = await store.findRoleAssignmentByEmail(eventId, role, to)
      if (!found || !isPublishedAndUpcoming(found.event, new Date())) return null
      const { event, personId, hasRsvp } = found
      const joinPath = await findPersonalMeetingPath(event.id, personId)
      const site = await getSite()
      const { subject, text } = roleMailTexts()[role].assigned
      const seat: MailBlock[] = hasRsvp
        ? []
        : [{ text: t('You don’t have a seat yet. Save one, so you get the details.') }]
      return renderMail(
        eventMailSubjectOf(subject, event),
        site,
        [
          role === 'host'
            ? {
                text,
                links: [{ label: t('Open check-in'), url: env().siteUrl + paths.organizeDoor(event.id) }],
              }
            : { text },
          await eventCard(event, site, joinPath !== null && env().siteUrl + joinPath),
          ...seat,
          await readEventButton(event, to, t('Save a seat')),
          {
            text: t('Can’t do it? Give the role back on the event’s page, so we can ask someone else.'),
            links: [{ label: t('Sign in'), url: env().siteUrl + paths.signIn(paths.event(event.slug)) }],
          },
        ],
        assignedRoleFooterReason(),
      )
    },
    'event-role-removed': async ({ eventId, role }, to) => {
      const event = await findEvent(eventId)
      if (!event || !isPublishedAndUpcoming(event, new Date())) return null
      if (await store.findRoleAssignmentByEmail(eventId, role, to)) return null
      const site = await getSite()
      const { subject, text } = roleMailTexts()[role].removed
      return renderMail(
        eventMailSubjectOf(subject, event),
        site,
        [
          { text },
          { text: t('If you have a seat, you keep it.') },
          await eventCard(event, site, false),
          await readEventButton(event, to, t('Open the event')),
        ],
        t('You got this email because you had a role at this event.'),
      )
    },
    'event-roles-changed': async (change, to) => {
      // These emails are rate-limited per organizer, so add the role changes whose own emails were not sent.
      const dropped = await readPayloadsOfDroppedMails(db(), { kind: 'event-roles-changed', to })
      const changes = await withoutOutdatedAbsences([change, ...dropped])
      const found = await Promise.all([...new Set(changes.map(({ eventId }) => eventId))].map(readEventRolesSummary))
      const [first, ...more] = found.filter((news) => news !== null)
      if (!first) return null
      const site = await getSite()
      if (more.length > 0)
        return renderMail(
          t('Roles changed at {count, plural, one {# event} other {# events}}', { count: 1 + more.length }),
          site,
          [
            { text: t('Members claimed roles or gave them back. Here’s who does what now.') },
            ...[first, ...more].map(({ event, who, url }) => ({
              text: `${isolateBidi(event.title)}\n${who}\n`,
              links: [{ label: t('See who does what'), url }],
            })),
          ],
          organizerFooter(),
        )
      const { event, who, url } = first
      const { news, text, button } =
        changes.length === 1 && changes[0]
          ? roleChangeMailTexts(changes[0], first.hostWaits)
          : {
              news: t('Roles changed'),
              text: t('Members claimed roles or gave them back.'),
              button: t('See who does what'),
            }
      return renderMail(
        eventMailSubjectOf(news, event),
        site,
        [
          { text },
          await eventCard(event, site, false),
          ...(who ? [{ text: who }] : []),
          { link: { label: button, url } },
        ],
        organizerFooter(),
      )
    },
  }
