import type { Audience, MessageState } from '#domains/events/messages/rules'
import { perLanguage } from '#lib/language'
import { formatDayBeside } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

export const audienceLabels = perLanguage(
  (): Record<Audience, { label: string; hint?: string }> => ({
    going: {
      label: t('People with a seat'),
      hint: t('People who get a seat later can read it on their RSVP page.'),
    },
    waitlist: { label: t('People on the waitlist') },
    last: { label: t('People who came last time'), hint: t('Without those who unsubscribed from our emails.') },
    subscribers: { label: t('Subscribers'), hint: t('Everyone who wants to hear about new events.') },
    unanswered: {
      label: t('Invited people who haven’t answered'),
      hint: t('The email then lists the topics that you approved.'),
    },
  }),
)

export const messageStateLabels = perLanguage(
  (): Record<MessageState, string> => ({
    draft: t('Draft'),
    scheduled: t('Scheduled'),
    sending: t('Sending'),
    sent: t('Sent'),
  }),
)

/** The button that schedules an email. Both days are written as 2026-12-10; a field can also hold one that doesn't exist. */
export function scheduleLabel(day: string, today: string): string {
  return Number.isNaN(Date.parse(day))
    ? t('Save schedule')
    : t('Schedule for {day}', { day: formatDayBeside(day, today) })
}
