import { expect, it } from 'vitest'
import { forecastSending } from '#domains/mail/rules-daily-limit'
import { deliveryFailureCauseOf } from '#domains/mail/rules-delivery-failures'
import { emailsPerDayForm } from '#domains/mail/schema'
import { dayMs } from '#lib/time/lengths'

const now = new Date('2031-01-01T12:00:00Z')
const inDays = (days: number) => new Date(+now + days * dayMs)
const idle = { share: 50, used: 0, held: 0, now }

it.each([
  ['emails that fit today', {}, { count: 50 }, undefined],
  ['a long list', {}, { count: 120 }, 3],
  ['a few emails on a busy day', { used: 90 }, { count: 3 }, 1],
  ['emails behind others that wait', { used: 50, held: 100 }, { count: 120 }, 5],
  ['emails after the others have gone', { used: 50, held: 100 }, { count: 50, sendsAt: inDays(3) }, undefined],
  ['no emails', { used: 50, held: 100 }, { count: 0 }, undefined],
])('estimates the days for %s', (_, backlog, planned, days) => {
  expect(forecastSending({ ...idle, ...backlog }, planned)?.days).toBe(days)
})

it('warns if RSVPs close before the last day, counted from the scheduled start', () => {
  const warns = (sendsAt: Date) =>
    forecastSending(idle, { count: 120, sendsAt, rsvpsCloseAt: inDays(4) })?.rsvpsCloseSooner

  expect([warns(now), warns(inDays(2))]).toEqual([false, true])
})

it.each(['2000', ' 2,000 ', '2.000', '2 000'])('reads “%s” as emails a day', (emailsPerDay) => {
  expect(emailsPerDayForm.parse({ emailsPerDay })).toEqual({ emailsPerDay: 2000 })
})

it.each(['', '0', '-5', '1.5', 'many', '9'.repeat(12)])('refuses “%s”, unless No limit was pressed', (emailsPerDay) => {
  expect(emailsPerDayForm.safeParse({ intent: 'save', emailsPerDay }).error?.issues).toMatchObject([
    { path: ['emailsPerDay'], message: 'Enter a whole number, such as 100, or press No limit.' },
  ])
  expect(emailsPerDayForm.parse({ intent: 'no-limit', emailsPerDay })).toEqual({ intent: 'no-limit' })
})

it('takes SendGrid’s refused sign-in for a used-up plan', () => {
  const response = '451 Authentication failed: Maximum credits exceeded'

  expect(deliveryFailureCauseOf({ code: 'EAUTH', command: 'AUTH PLAIN', responseCode: 451, response })).toBe('quota')
})

it('doesn’t take an hourly limit at the sign-in for a wrong password', () => {
  const response = '535 5.7.0 On probation, limited to 100 messages / hour'

  expect(deliveryFailureCauseOf({ code: 'EAUTH', command: 'AUTH PLAIN', responseCode: 535, response })).toBe('quota')
})
