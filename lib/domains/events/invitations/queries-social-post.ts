import type { Root } from 'hast'
import { mayEditEvents } from '#domains/events/policy'
import type { EventMode } from '#domains/events/schema'
import { findEvent } from '#domains/events/store'
import { formatShortPlace } from '#domains/events/view'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { env } from '#lib/env'
import { isId } from '#lib/ids'
import { toPlainText } from '#lib/markdown/plain-text'
import { paths } from '#lib/paths'
import { formatEventTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { checkMayAnnounceEvent } from './rules.ts'

/** The invitation as plain text. Only organizers get it. Null for drafts, and for canceled and past events. */
export async function getSocialMediaPost(actor: Actor, id: string): Promise<string | null> {
  const event = mayEditEvents(actor) && isId(id) ? await findEvent(id) : null
  if (!event || !checkMayAnnounceEvent(event, new Date()).ok) return null
  const { hourCycle } = await getSite()
  const when = formatEventTime({ ...event, hasTime: event.startTime !== null }, hourCycle)
  const where = formatShortPlace({ ...event, mode: event.mode as EventMode })
  return [
    `${event.title}\n${when}\n${where}`,
    toPlainText(event.summaryTree as unknown as Root, env().siteUrl),
    t('Save a seat: {url}', { url: env().siteUrl + paths.event(event.slug) }),
  ]
    .filter(Boolean)
    .join('\n\n')
}
