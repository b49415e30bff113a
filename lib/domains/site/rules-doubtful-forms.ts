/** The hidden field that only bots fill in. Its name is none that browsers and password managers know. */
export const trapFieldName = 'remarks'

/** The hidden field that tells a form of our pages from one that a program posts to the API. */
export const pageFieldName = 'fromPage'

const usualMaxUnconfirmed = 25

/** From how many unconfirmed requests of the last day every form of our pages is doubtful. */
export function maxUnconfirmedRequests(emailsPerDay: number | null): number {
  return emailsPerDay === null ? usualMaxUnconfirmed : Math.min(usualMaxUnconfirmed, Math.ceil(emailsPerDay / 10))
}
