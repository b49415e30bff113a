import ICAL from 'ical.js'

export type CalendarReply = {
  uid: string
  email: string
  answer: 'accepted' | 'declined' | 'tentative'
  /** The SEQUENCE number of the invitation that the guest replied to. */
  sequence: number
  /** When the guest replied. */
  at: Date
}

const answers: Readonly<Record<string, CalendarReply['answer']>> = {
  ACCEPTED: 'accepted',
  DECLINED: 'declined',
  TENTATIVE: 'tentative',
}

/** The size limit of a reply, needed because anyone can send one. Real replies have a few thousand characters. */
const maxReplyLength = 65_536

/**
 * Reads a property as unparsed text. To parse a time, ical.js would evaluate the time zone that the sender defined, and
 * a malicious definition can have a rule that repeats every second.
 */
function rawValueOf(component: ICAL.Component, name: string): string {
  return String(component.getFirstProperty(name)?.toJSON()[3] ?? '').trim()
}

const isValidIdentifier = (text: string) => /^[^\p{Cc}\p{Cs}]{1,500}$/u.test(text)

/** Reads a calendar message with METHOD:REPLY (RFC 5546, 3.2.3). Null for anything else. */
export function parseCalendarReply(text: string): CalendarReply | null {
  if (text.length > maxReplyLength) return null
  try {
    const calendar = new ICAL.Component(ICAL.parse(text))
    const entry = calendar.getFirstSubcomponent('vevent')
    if (!entry || rawValueOf(calendar, 'method').toUpperCase() !== 'REPLY') return null
    const uid = rawValueOf(entry, 'uid')
    const email = rawValueOf(entry, 'attendee')
      .replace(/^mailto:\s*/i, '')
      .toLowerCase()
    const answer = answers[String(entry.getFirstProperty('attendee')?.getParameter('partstat')).toUpperCase()]
    // DTSTAMP is always in UTC (RFC 5545, 3.8.7.2).
    const at = new Date(`${rawValueOf(entry, 'dtstamp').slice(0, 19)}Z`)
    const hasValidDate = at.getUTCFullYear() >= 1970 && at.getUTCFullYear() < 3000
    if (!isValidIdentifier(uid) || !isValidIdentifier(email) || !answer || !hasValidDate) return null
    const sequence = Number(rawValueOf(entry, 'sequence'))
    return { uid, email, answer, sequence: Number.isInteger(sequence) ? sequence : 0, at }
  } catch {
    // The text is not valid iCalendar.
    return null
  }
}
