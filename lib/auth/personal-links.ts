/** A link to an RSVP, a call, a seat or an invitation. Its token begins with an id, unlike Zoom's `/j/123`. */
const seatLink = /\/(?:rsvp|j|seat|invitation)\/[\da-f-]{36}\.|\/invitation\/preview\b/

/** A link with a token for anything else, such as a rating or a calendar feed. */
const otherPersonalLink =
  /\/(?:feedback|(?:un)?subscribe|reminders|notes-request|(?:undo|rejoin)-series|still-meeting|offer|address|calendar|sign-in\/link)\/[\da-f-]{36}\.|\.ics\?rsvp=/

/** Whether a text has a link that gives a guest's seat. Emails and calendar entries then get `seatWarning`. */
export const hasSeatLink = (text: string): boolean => seatLink.test(text)

/** Whether a link is meant for one person, and works for whoever has it. */
export const isPersonalLink = (url: string): boolean => hasSeatLink(url) || otherPersonalLink.test(url)

/** A pattern for a sign: as typed, as Markdown escapes it, or as a mail scanner encodes it in a link of its own. */
const sign = (char: string) => `(?:\\\\?\\${char}|%(?:25)?${char.charCodeAt(0).toString(16)})`

const inAnySpelling = (text: string) => text.replace(/[^a-z\d]/gi, sign)

const uuid = `[\\da-f]{8}(?:${sign('-')}[\\da-f]{4}){3}${sign('-')}[\\da-f]{12}`
const tokenCharacter = `(?:[a-z\\d]|${sign('-')}|${sign('_')})`

/** An id, up to three short parts, and a signature: see token.ts. A picture's name has no signature. */
const token = `(${uuid})(?:${sign('.')}${tokenCharacter}{1,36}){1,3}${sign('.')}${tokenCharacter}{19,}[a-z\\d]`

const folders = `(?:${sign('/')}(?:[a-z]|${sign('-')}){1,20}){1,3}${sign('/')}`
const calendarFile = `${inAnySpelling('/events/')}(?:${tokenCharacter}){1,200}${inAnySpelling('/calendar.ics?rsvp=')}`
const restOfLink = '(?:/[\\w.]*\\w)?(?:[?#][\\w=&%#-]*\\w)?'

/** Matches the links with a token on these domains, and those without a domain. Captures the token's first id. */
export function ownPersonalLinkPattern(domains: readonly string[]): RegExp {
  const start = `(?:(?:https?|webcal)${inAnySpelling('://')}|(?<![a-z\\d.-]))`
  const host = `(?:www${sign('.')})?(?:${domains.map(inAnySpelling).join('|')})(?:${sign(':')}\\d{1,5})?`

  return new RegExp(`(?:${start}${host}|(?<=^|[\\s(<="'“‘]))(?:${folders}|${calendarFile})${token}${restOfLink}`, 'gi')
}
