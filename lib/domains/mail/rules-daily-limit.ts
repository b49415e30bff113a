import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Emails to the list wait while this many of a day's emails are used. The other half is kept for RSVPs and sign-ins. */
export const listShareOf = (emailsPerDay: number): number => Math.ceil(emailsPerDay / 2)

/** A site in production with more subscribers than this is asked about its plan. Some free plans have 100 emails a day. */
export const maxSubscribersWithoutAsking = 50

/** The daily limit at the time `now`: `used` emails count against the list's `share`, and `held` ones wait. */
export type ListBacklog = { share: number; used: number; held: number; now: Date }

/** `count` emails to the list, which are queued at `sendsAt`, or else now. */
export type PlannedMails = { count: number; sendsAt?: Date | null | undefined; rsvpsCloseAt?: Date | null | undefined }

export type SendingForecast = { days: number; share: number; heldAtStart: number; rsvpsCloseSooner: boolean }

/** About how long these emails will take. Null if none has to wait. */
export function forecastSending(backlog: ListBacklog | null, planned: PlannedMails): SendingForecast | null {
  const { count, sendsAt, rsvpsCloseAt } = planned
  if (!backlog || count === 0) return null

  const { share, now } = backlog
  const start = Math.max(+now, +(sendsAt ?? now))
  const sentUntilStart = Math.floor((start - +now) / dayMs) * share
  const ahead = Math.max(0, Math.min(backlog.used, share) + backlog.held - sentUntilStart)
  if (ahead + count <= share) return null

  const heldAtStart = Math.max(0, backlog.held - sentUntilStart)
  const days = Math.ceil((heldAtStart + count) / share)
  return { days, share, heldAtStart, rsvpsCloseSooner: Boolean(rsvpsCloseAt && +rsvpsCloseAt < start + days * dayMs) }
}

/** The forecast in words, for pages and emails. */
export function forecastSentencesOf({
  days,
  share,
  heldAtStart,
  rsvpsCloseSooner,
}: SendingForecast): [string, ...string[]] {
  return [
    t('Sending will take about {days, plural, one {# day} other {# days}}.', { days }),
    ...(rsvpsCloseSooner ? [t('RSVPs close sooner, so some people may not get it in time.')] : []),
    t('Your list gets up to {count, plural, one {# email} other {# emails}} a day.', { count: share }),
    ...(heldAtStart > 0
      ? [t('{count, plural, one {# other email goes} other {# other emails go}} first.', { count: heldAtStart })]
      : []),
  ]
}

export const waitingForLimitText = (count: number): string =>
  t('{count, plural, one {# email is} other {# emails are}} waiting because of the daily limit.', { count })
