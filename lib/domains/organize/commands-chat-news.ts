import { eventUrl } from '#domains/events/calendar/queries'
import { type ChatMessage, chatMessagesOf, type DateNews } from '#domains/events/changes/rules-chat-news'
import { addDays } from '#domains/events/recurrence/rules-event-dates'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import type { EventMode } from '#domains/events/schema'
import { formatShortPlace } from '#domains/events/view'
import { getSite } from '#domains/site/queries'
import { webhookBody } from '#domains/site/webhooks/rules'
import { addDeliveries } from '#domains/site/webhooks/store'
import { chatFormats } from '#domains/site/webhooks/view'
import { db, transaction } from '#lib/db/client'
import type { Event, Series } from '#lib/db/generated/client'
import { env } from '#lib/env'
import type { Tasks } from '#lib/jobs/queue'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { formatEventTime, formatMonthAndDay } from '#lib/time/date-format'
import type { HourCycle } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

type EventInSeries = Event & { series: Series | null }

/** Runs the job `tell-chats`: queues at most one message for each chat about one change to events. Idempotent. */
export async function queueChatDeliveries(parts: Tasks['tell-chats']): Promise<void> {
  const messageId = parts[0]?.messageId
  if (!messageId) return

  const dates = parts.flatMap((part) => part.dates as DateNews[])
  const events = await db().event.findMany({
    where: { id: { in: dates.map(({ eventId }) => eventId) } },
    include: { series: true },
  })
  const { hourCycle } = await getSite()
  const now = new Date()

  await transaction(async (tx) => {
    // They share their id, so a chat that has one of them gets no other.
    for (const message of chatMessagesOf(dates, events, now)) {
      const text = linesOf(message, hourCycle).filter(Boolean).join('\n')
      const body = webhookBody(message.kind, now.toISOString(), {}, text)
      await addDeliveries(tx, { messageId, kind: message.kind, body }, chatFormats)
    }
  })
}

function linesOf({ news, first, later: count }: ChatMessage<EventInSeries>, hourCycle: HourCycle): (string | false)[] {
  const when = formatEventTime({ ...first, hasTime: first.startTime !== null }, hourCycle)
  const where = formatShortPlace({ ...first, mode: first.mode as EventMode })
  const hasLater = count > 0
  // A skipped date has no page.
  const eventsUrl = env().siteUrl + paths.events()

  switch (news) {
    case 'published':
      return [
        withLabel(hasLater ? t('New dates') : t('New event'), first.title),
        when,
        where,
        hasLater && t('{count, plural, one {# more date follows.} other {# more dates follow.}}', { count }),
        eventUrl(first),
      ]
    case 'changed':
    case 'renamed':
      return [
        withLabel(t('Updated'), first.title),
        when,
        where,
        hasLater && t('{count, plural, one {# later date changed too.} other {# later dates changed too.}}', { count }),
        eventUrl(first),
      ]
    case 'cancelled':
      return [
        withLabel(t('Canceled'), first.title),
        when,
        hasLater &&
          t('{count, plural, one {# later date is canceled too.} other {# later dates are canceled too.}}', { count }),
        eventUrl(first),
      ]
    case 'skipped':
      return [withLabel(t('Canceled'), first.title), when, eventsUrl]
    case 'break':
      // The date's number may now be another's.
      return [withLabel(t('Taking a break'), seriesName(first.title)), breakLineOf(first), eventsUrl]
  }
}

function breakLineOf({ startsAt, timeZone, series }: EventInSeries): string {
  const day = formatMonthAndDay(startsAt, timeZone)
  if (!series?.backOn) return t('This series has no dates from {day} on.', { day })

  const last = formatMonthAndDay(new Date(addDays(series.backOn, -1)), 'UTC')
  return t('This series has no dates from {day} to {last}.', { day, last })
}
