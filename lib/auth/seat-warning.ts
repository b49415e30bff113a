import { t } from '#lib/translation/t'

/** A link to an RSVP, a call, a seat or an invitation. Its token begins with an id, unlike Zoom's `/j/123`. */
const seatLink = /\/(?:rsvp|j|seat|invitation)\/[\da-f-]{36}\.|\/invitation\/preview\b/

/** Whether a text has a link that gives a guest's seat. Emails and calendar entries then get `seatWarning`. */
export const hasSeatLink = (text: string): boolean => seatLink.test(text)

export const seatWarning = (): string => t('Anyone who has your links takes part as you, so keep them to yourself.')

/** A calendar entry's description, with the warning if it or the location has such a link. */
export function withSeatWarning(description: string, location: string | null): string {
  return hasSeatLink(`${description} ${location}`) ? `${description}\n\n${seatWarning()}` : description
}
