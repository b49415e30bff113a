/** A link to an RSVP, a call, a seat or an invitation. Its token begins with an id, unlike Zoom's `/j/123`. */
const seatLink = /\/(?:rsvp|j|seat|invitation)\/[\da-f-]{36}\.|\/invitation\/preview\b/

const otherPersonalLink =
  /\/(?:feedback|(?:un)?subscribe|notes-request|undo-series|offer|address|sign-in\/link)\/[\da-f-]{36}\./

/** Whether a text has a link that gives a guest's seat. Emails and calendar entries then get `seatWarning`. */
export const hasSeatLink = (text: string): boolean => seatLink.test(text)

/** Whether a link was emailed to one person, and lets whoever has it act for them. */
export const isPersonalLink = (url: string): boolean => hasSeatLink(url) || otherPersonalLink.test(url)
