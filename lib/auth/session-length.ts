import { dayMs, daySeconds } from '#lib/time/lengths'

/** How many days a session lasts from its last use. An organizer's is shorter, because it gives access to other people's data. */
export const sessionDays = { member: 90, organizer: 30 } as const

/** The lifetime of a session's cookie. The session's row decides whether it ends sooner. */
export const sessionCookieSeconds: number = sessionDays.member * daySeconds

export function sessionExpiry(role: keyof typeof sessionDays, usedAt: Date): Date {
  return new Date(usedAt.getTime() + sessionDays[role] * dayMs)
}
