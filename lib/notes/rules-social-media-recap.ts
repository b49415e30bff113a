import { formatDay, formatUpcomingDay } from '#lib/date-format'
import { t } from '#lib/translation/t'
import { cutAtWord } from '#lib/unicode'
import type { NotesEvent } from './view.ts'

// These limits keep a post under LinkedIn's maximum of 3,000 characters.
const maxTopics = 10
const maxTopicLength = 160

const shortened = (title: string) => ([...title].length > maxTopicLength ? cutAtWord(title, maxTopicLength - 1) : title)

/** A social media post about an event with published notes. It names no one. Uses `excerpt` if there are no topics. */
export function socialMediaRecapOf(
  event: Pick<NotesEvent, 'title' | 'startsAt' | 'timeZone'>,
  notes: { url: string; topics: readonly string[]; excerpt: string; came: number | null },
  next: { startsAt: Date; timeZone: string; url: string } | null = null,
): string {
  const { url, topics, excerpt, came } = notes
  const guests = came !== null && came > 1 ? `the ${came} people` : 'everyone'
  const list = topics.slice(0, maxTopics).map((title) => `• ${shortened(title)}`)
  if (topics.length > maxTopics) list.push(`• and ${topics.length - maxTopics} more`)
  return [
    `Thank you to ${guests} who came to ${event.title} on ${formatDay(new Date(event.startsAt), event.timeZone)}.`,
    list.length > 0 ? [t('We talked about:'), ...list].join('\n') : excerpt,
    `Read the notes: ${url}`,
    next && `We meet again on ${formatUpcomingDay(next.startsAt, next.timeZone)}: ${next.url}`,
  ]
    .filter(Boolean)
    .join('\n\n')
}
