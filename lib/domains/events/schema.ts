import { z } from 'zod'
import {
  clearable,
  emailAddress,
  hasVisibleText,
  id,
  label,
  optional,
  optionalBoolean,
  prose,
  webAddress,
} from '#lib/text/schemas'
import { isValidDateString } from '#lib/time/dates'
import { timeZone } from '#lib/time/zone-input'
import { t, tField, tLater } from '#lib/translation/t'
import { plusOnes, settingFields, settingsUnusedIn } from './schema-settings.ts'

const topicTitle = label(tField('The topic'), 140)
export const optionalTopic = optional(topicTitle)

export const eventModes = ['in-person', 'online', 'hybrid'] as const
export type EventMode = (typeof eventModes)[number]

/** How a guest attends a hybrid event with separate seats. */
export const seatModes = ['in-person', 'online'] as const
export type SeatMode = (typeof seatModes)[number]
const seatMode = z.enum(seatModes, { error: tLater('Choose how you’ll join.') })

/** The query of the API’s list of events. By default, the list starts with the latest. */
export const eventListQuery = z.object({
  upcoming: z
    .enum(['true', 'false'], { error: tLater('Choose true or false.') })
    .transform((text) => text === 'true')
    .optional()
    .describe(
      '`true` lists the events whose `overAt` is in the future, soonest first. As on the site’s list, that includes live and canceled ones, so check `status`. `false` lists past events, latest first. Send it again with `cursor`.',
    ),
  limit: z.coerce
    .number({ error: tLater('Enter a number from 1 to 1000.') })
    .int({ error: tLater('Enter a number from 1 to 1000.') })
    .min(1, { error: tLater('Enter a number from 1 to 1000.') })
    .max(1000, { error: tLater('Enter a number from 1 to 1000.') })
    .default(1000),
  cursor: z
    .string()
    .regex(/^\d{4}-[01]\d-[0-3]\dT[0-2]\d:[0-5]\d:[0-5]\d\.\d{3}Z_[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, {
      error: tLater('Use the `next` value from an earlier answer.'),
      abort: true,
    })
    // PostgreSQL has no year 0.
    .refine((text) => new Date(text.slice(0, 24)).getUTCFullYear() > 0, {
      error: tLater('Use the `next` value from an earlier answer.'),
    })
    .optional(),
})

const answer = optional(prose(tField('The answer'), 500, 'one'))

const question = optional(prose(tField('The question'), 2000))

/** A guest's answers, each paired with its question's text. Without question texts, answers are matched by position. */
export const answers = {
  ...{ answer1: answer, answer2: answer, answer3: answer, answer4: answer, answer5: answer },
  ...{ question1: question, question2: question, question3: question, question4: question, question5: question },
}

export const seatChoiceFields = {
  mode: optional(seatMode).describe('Ignored unless the event has separate seats. Defaults to in person.'),
  plusOnes: optional(plusOnes).describe('How many people the guest brings, up to the event’s limit.'),
}

export const nameChoiceFields = {
  named: optionalBoolean.describe('Whether the event’s page may show the guest’s name.'),
  wasNamed: optionalBoolean.describe('For forms: `named` started checked, so leaving it so is no new consent.'),
  alwaysNamed: optionalBoolean.describe(
    'Whether their other upcoming events may too, except under the Chatham House Rule.',
  ),
}

export const rsvpBody = z.object({
  name: label(tField('Your name'), 60),
  email: emailAddress,
  topic: optionalTopic,
  ...seatChoiceFields,
  ...answers,
  subscribe: optionalBoolean.describe('Whether to subscribe to future events once the RSVP is confirmed.'),
})

const guestTimeZone = optional(timeZone).catch(undefined).describe('The guest’s time zone, for times in emails.')

/** What our form sends with the emailed code. No value is refused, since that would keep a guest from their link. */
export const confirmByCodeFields = {
  confirm: optionalBoolean
    .catch(undefined)
    .describe('For forms: also confirms the RSVP, unless its page has something to ask or tell. Ignored in JSON.'),
  named: optionalBoolean
    .catch(undefined)
    .describe('With `confirm`: whether the event’s page may show the guest’s name.'),
  timeZone: guestTimeZone,
}

export const resendLinkBody = z.object({ email: emailAddress })

/** What a visitor can do with an RSVP link. */
export const rsvpActionBody = z.discriminatedUnion('action', [
  z.object({
    action: z.literal('confirm'),
    name: label(tField('Your name'), 60).optional().describe('Ignored if the email address already has a name.'),
    useTypedName: optionalBoolean.describe(
      'Replaces the saved name with the one in the RSVP form. Ignored if the email address already has an RSVP. Refused if changing the name needs a sign-in.',
    ),
    moveVotes: optionalBoolean.describe(
      'If the RSVP was requested with the cookie of a guest on the board, moves that guest’s votes to this person. Does nothing unless voting is open, the board admits the person, and they have no votes.',
    ),
    asPlusOne: optionalBoolean.describe('If the email address already has an RSVP, adds a plus-one to it.'),
    replacePlusOnes: optionalBoolean.describe(
      'If the email address already has an RSVP, `plusOnes` replaces its number of plus-ones.',
    ),
    topic: clearable(topicTitle).describe(
      'Defaults to the topic in the RSVP form, unless that had another name than the address has. Blank or null drops it. If the topic can’t be posted, the RSVP is confirmed anyway, and its page offers the topic.',
    ),
    mode: optional(seatMode).describe('Defaults to the choice in the RSVP form.'),
    plusOnes: optional(plusOnes),
    ...answers,
    subscribe: optionalBoolean.describe(
      'Whether to subscribe to future events. Defaults to the choice in the RSVP form.',
    ),
    ...nameChoiceFields,
    timeZone: guestTimeZone,
  }),
  z.object({
    action: z.literal('change'),
    id: optional(id).describe('An id for the topic, made by the client, so that a retry creates no duplicate.'),
    name: label(tField('Your name'), 60).optional(),
    topic: optionalTopic.describe('If the board already has this topic, it gets no second one.'),
    replaces: optional(z.string().max(1000)).describe(
      'The title of a topic that came with the RSVP and wasn’t posted. `topic` takes its place. Without `topic`, it is dropped.',
    ),
    named: optionalBoolean,
  }),
  z.object({ action: z.literal('cancel') }),
  z.object({ action: z.literal('keep') }).describe('Answers “Still coming?” with yes.'),
  z.object({ action: z.literal('undo') }),
  z
    .object({ action: z.literal('stop-moderating') })
    .describe('Gives back the moderator’s role, which `cancel` keeps. Only after canceling.'),
  z
    .object({ action: z.literal('answer'), ...answers })
    .describe('Saves the answers that are sent. An empty string clears one.'),
  z
    .object({ action: z.literal('accept') })
    .describe('Accepts the seats offered to a guest on the waitlist, or takes free ones.'),
  z.object({ action: z.literal('party'), plusOnes }).describe('Changes the number of plus-ones.'),
  z
    .object({ action: z.literal('save'), plusOnes: optional(plusOnes), ...answers, ...nameChoiceFields })
    .describe('Saves the answers, `plusOnes`, `named` and `alwaysNamed` that are sent.'),
  z
    .object({
      action: z.literal('switch'),
      mode: seatMode,
      wait: z.union([z.boolean(), z.stringbool()]).default(false),
      keepPlace: optionalBoolean.describe(
        'For a guest on the waitlist: takes a free seat, and keeps their place or offer for the other kind. It never gives up a seat, and overrides `wait`.',
      ),
    })
    .describe(
      'Switches to a seat in person or online, or stays there. If none is free, `wait` joins that waitlist, and the guest keeps their current seat meanwhile.',
    ),
  z
    .object({ action: z.literal('bring'), id: optional(id), boardId: id, topicId: id })
    .describe('Carries over one of the guest’s topics from an earlier board. `id` works as in `change`.'),
  z
    .object({ action: z.literal('let-go'), boardId: id, topicId: id })
    .describe('Drops one of the guest’s topics from an earlier board, instead of carrying it over.'),
])
export type RsvpAction = z.output<typeof rsvpActionBody>

export const timeOfDay = z
  .string({ error: tLater('The time is missing.') })
  .regex(/^([01]\d|2[0-3]):[0-5]\d$/, { error: tLater('Enter the time as 18:00.') })

/** The maximum length of an event's links field, which also limits each label. */
export const maxLinksLength = 4000

/** One link per line: a label, then its URL. */
const linkLines = prose(tField('The links'), maxLinksLength).transform((text, context) => {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  return lines.flatMap((line) => {
    const [, words = '', address = ''] = /^(.*\s)?(\S+)$/.exec(line) ?? []
    const url = webAddress.safeParse(address)
    if (url.success)
      return [{ label: words.replace(/[:|-]\s*$/, '').trim() || new URL(url.data).hostname, url: url.data }]
    context.addIssue({
      code: 'custom',
      message: t('“{line}” needs a web address at the end, starting with https://.', { line: line.slice(0, 60) }),
    })
    return []
  })
})

export const eventFields = z.object({
  title: label(tField('The title'), 120),
  summary: prose(tField('The summary'), 4000).default(''),
  date: z
    .string({ error: tLater('The date is missing.') })
    .min(1, { error: tLater('The date is missing.'), abort: true })
    .refine(isValidDateString, { error: tLater('Enter the date as 2026-12-10.') }),
  startTime: timeOfDay,
  endTime: timeOfDay,
  timeZone,
  mode: z.enum(eventModes, { error: tLater('Choose a format.') }),
  ...settingFields,
  links: linkLines.default([]),
  reading: clearable(label(tField('The reading'), 2000)).describe(
    'A resource or page of the library: its id, title, or address on this site. Another entry empties `readingPart`, unless you send that too.',
  ),
  readingPart: clearable(label(tField('The part'), 60)).describe('What to read of it, such as `Chapter 7`.'),
})

/**
 * Removes form fields that don't apply to the event's mode, and online seats unless seats are separate. The form may
 * still send them after the organizer changed the mode.
 */
export function withoutUnusedFields(typed: unknown): unknown {
  if (typeof typed !== 'object' || typed === null || !('mode' in typed)) return typed

  const unused = settingsUnusedIn(typed.mode)
  if ('separateSeats' in typed && typed.separateSeats === 'no') unused.push('onlineSeats')
  return { ...typed, ...Object.fromEntries(unused.map((name) => [name, undefined])) }
}

export const hasPlace = (event: { mode: EventMode; place?: string | null | undefined }): boolean =>
  event.mode === 'online' || Boolean(event.place)
export const placeMissing = { path: ['place'], error: tLater('Tell people where to go.') }

/** The form of an event. If the end time is before the start time, it is on the next day. */
export const eventBody = z.preprocess(withoutUnusedFields, eventFields.refine(hasPlace, placeMissing))
export type EventInput = z.output<typeof eventBody>

/** Time and place are optional, as the event may be past. `checkHasTimeAndPlace` requires them for upcoming events. */
export const anyEventFields = { ...eventFields.shape, startTime: clearable(timeOfDay), endTime: clearable(timeOfDay) }

export type TimesOfDay = { startTime?: string | null | undefined; endTime?: string | null | undefined }

/** Whether an event has both a start and an end, or neither. */
export const hasBothTimes = (event: TimesOfDay): boolean => !event.startTime === !event.endTime
export const timeMissing = {
  path: ['endTime'],
  error: tLater('Enter both a start and an end. A past event can have neither.'),
}

/** The form of an event that may be in the past, and so may lack a time and place. */
export const anyEventBody = z.preprocess(
  withoutUnusedFields,
  z.object(anyEventFields).refine(hasBothTimes, timeMissing),
)
export type AnyEventInput = z.output<typeof anyEventBody>

export const cancelBody = z.object({
  reason: prose(tField('The reason'), 1000).refine(hasVisibleText, { error: tLater('Give a reason, in a sentence.') }),
})

export const moderatorBody = z.object({ email: emailAddress })

export const eventParams = z.object({ eventId: id })

export const seriesParams = z.object({ seriesId: id })

/** The texts that an edit can empty, besides the settings. */
export const clearableTexts = {
  summary: clearable(eventFields.shape.summary.unwrap()),
  links: clearable(eventFields.shape.links.unwrap()),
}

/** Unknown fields are refused, or a misspelled one would do nothing. */
export const eventEdit = z.strictObject({ ...anyEventFields, ...clearableTexts }).partial()

/** The fields that an edit changes. Null empties one. */
export type EventEdit = z.output<typeof eventEdit>

/** A field that a request may send back as `GET` returned it. */
export const readOnlyField = z
  .unknown()
  .optional()
  .describe('Ignored when creating. An edit may send it back unchanged.')
