import type { Audience, MessageState } from '#lib/events/messages/rules'

export const audienceLabels: Record<Audience, { label: string; hint?: string }> = {
  going: { label: 'People with a seat' },
  waitlist: { label: 'People on the waitlist' },
  last: { label: 'People who came last time', hint: 'Without those who unsubscribed from our emails.' },
  subscribers: { label: 'Subscribers', hint: 'Everyone who wants to hear about new events.' },
}

export const messageStateLabels: Record<MessageState, string> = {
  draft: 'Draft',
  scheduled: 'Scheduled',
  sending: 'Sending',
  sent: 'Sent',
}
