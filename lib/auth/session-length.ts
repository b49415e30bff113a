/** How many days a session lasts after its last use. Organizers get fewer, as they can see other people's data. */
export const sessionDays = { member: 90, organizer: 30 } as const

/** The lifetime of a session cookie. The session itself may end sooner, as recorded in the database. */
export const sessionSeconds: number = sessionDays.member * 86_400

export function sessionExpiry(role: keyof typeof sessionDays, usedAt: Date): Date {
  return new Date(usedAt.getTime() + sessionDays[role] * 86_400_000)
}
