// Not translated in this file: how Help's search reads words. The manual is in English.

import { stemmer } from 'stemmer'
import { paths } from '#lib/paths'
import { fold } from '#lib/text/unicode'

/** Words of a question that say nothing about its subject. */
const fillerWords = new Set(
  `a an and are at be by can didn do does doesn don for from has have how i if in is it its me my not of on or our s should someone t
  that the their them there to us vs want we what when where why will with you your`.split(/\s+/),
)

/** Other ways to type what the manual has one wording for. */
const otherWordings: [RegExp, string][] = [
  [/\bwait(?:ing)?[ -]list/g, 'waitlist'],
  [/\b(?:did(?: not|n['’]?t) (?:get|receive)|never (?:got|received|came|arrived))\b/g, 'got no'],
  [/\be-mail/g, 'email'],
  [/\btimezone/g, 'time zone'],
  [/\blog[ -]?(in|out)\b/g, 'sign $1'],
]

/** What people also call a section, by its page and anchor. These words find it almost as well as its heading does. */
export const synonymsBySection: Record<string, string> = {
  'events#create-an-event': 'post next meetup meeting',
  'events#copy-an-event': 'duplicate reuse earlier template',
  'events#move-or-change-an-event':
    'edit reschedule postpone date start time zone venue location address description Zoom call link',
  'events#cancel-or-remove-an-event': 'call off tell guests',
  'events#start-a-series': 'recurring monthly weekly meeting event every second Tuesday',
  'events#change-a-series': 'edit all future dates recurring event stop repeating',
  'events#give-someone-a-role': 'assign moderator facilitator note-taker host speaker',
  'events#add-a-cover': 'event picture image photo banner',
  'events#see-who-came': 'statistics attendance no-shows feedback',
  'events#calendars-and-feeds': 'subscribe Google Outlook Apple iCal',
  'events#event-settings': 'venue directions entrance parking door code passcode RSVP deadline plus-ones',
  'guests#save-a-seat': 'RSVP register sign up',
  'guests#limit-the-seats': 'set capacity maximum number how many people can come all spots taken full',
  'guests#ask-guests-questions': 'custom fields RSVP form dietary needs sign up',
  'guests#add-or-remove-a-guest': 'register attendee manually cancel RSVP else',
  'guests#download-the-guest-list': 'export attendees spreadsheet',
  'guests#check-guests-in': 'take attendance door tickets',
  'guests#add-a-walk-in': 'shows up without RSVP',
  'emails#invite-your-subscribers': 'announce event mailing list',
  'emails#write-to-guests': 'email update all attendees running late',
  'emails#write-to-subscribers': 'send email everyone newsletter announcement whole mailing list',
  'emails#turn-reminders-on-or-off': 'automatic before event',
  'board#run-the-hour': 'start board moderate facilitate Lean Coffee',
  'board#propose-a-topic': 'add suggest idea question card',
  'board#hide-or-remove-a-topic': 'delete rude offensive spam',
  'board#undo-a-mistake': 'take back deleted topic card accident',
  'board#the-big-screen': 'show timer QR code projector TV shared',
  'board#carry-topics-over': 'left-over next event',
  'notes#publish-the-notes': 'post send meeting minutes summary recap',
  'community#start-your-community': 'getting started setup',
  'community#change-your-logo-color-and-words': 'edit customize group branding About page policies',
  'community#add-an-organizer': 'admin co-organizer co-host permission',
  'community#block-someone': 'ban spammer remove member group',
  'community#on-other-sites': 'widget embed',
  'community#post-to-slack-or-discord': 'webhook news chat Teams',
  'import#import-people': 'bring members contacts mailing list spreadsheet another tool',
  'import#leaving-luma-or-meetup': 'migrate group bring members over',
  'breaks-and-handovers#take-a-break': 'pause recurring event summer holidays',
  'breaks-and-handovers#hand-over': 'transfer ownership step down',
  'privacy#delete-a-persons-data': 'erase member account personal',
  'library#add-a-resource': 'save link article book video reading list category',
  'library#tidying-up': 'tag retype delete many entries bulk',
  'questions#i-forgot-my-password': 'login locked out',
  'export#export-your-community': 'download data list members subscribers',
}

export const synonymsOf = (href: string): string => synonymsBySection[href.replace(`${paths.help()}/`, '')] ?? ''

const wordsOf = (text: string): string[] => fold(text).match(/[\p{L}\p{N}]+/gu) ?? []

export function typedWordsOf(typed: string): string[] {
  return wordsOf(otherWordings.reduce((text, [other, ours]) => text.replace(other, ours), typed.toLowerCase()))
}

/** “Check-in” is also found as “checkin”. */
export function indexedWordsOf(text: string): string[] {
  const hyphenated = text.match(/[\p{L}-]+/gu)?.filter((word) => /\p{L}-\p{L}/u.test(word)) ?? []

  return [...wordsOf(text), ...hyphenated.map((word) => wordsOf(word).join(''))]
}

/** Makes “canceled”, “cancelling” and “cancels” one term. Null for a filler word. */
export function termOf(word: string): string | null {
  return fillerWords.has(word) ? null : stemmer(word)
}

export const termsOf = (text: string): string[] => indexedWordsOf(text).flatMap((word) => termOf(word) ?? [])
