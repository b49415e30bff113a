/** A link to an RSVP, a call, a seat or an invitation. Its token begins with an id, unlike Zoom's `/j/123`. */
const seatLink = /\/(?:rsvp|j|seat|invitation)\/[\da-f-]{36}\.|\/invitation\/preview\b/

/** A link with a token for anything else, such as a rating or a calendar feed. */
const otherPersonalLink =
  /\/(?:feedback|(?:un)?subscribe|reminders|notes-request|(?:undo|rejoin)-series|still-meeting|offer|address|calendar|sign-in\/link)\/[\da-f-]{36}\./

/** Whether a text has a link that gives a guest's seat. Emails and calendar entries then get `seatWarning`. */
export const hasSeatLink = (text: string): boolean => seatLink.test(text)

/** Whether a link is meant for one person, and works for whoever has it. */
export const isPersonalLink = (url: string): boolean => hasSeatLink(url) || otherPersonalLink.test(url)
