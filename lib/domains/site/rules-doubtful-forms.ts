/** The hidden field that only bots fill in. Its name is none that browsers and password managers know. */
export const trapFieldName = 'remarks'

const usualMaxUnconfirmed = 25

/** From how many unconfirmed requests of the last day every further one is doubtful. */
export function maxUnconfirmedRequests(emailsPerDay: number | null): number {
  return emailsPerDay === null ? usualMaxUnconfirmed : Math.min(usualMaxUnconfirmed, Math.ceil(emailsPerDay / 10))
}
