import { z } from 'zod'
import { type Clearable, clearable, label, prose, storableText, storableUrl, webAddress } from '#lib/text/schemas'
import { type LazyText, tField, tLater } from '#lib/translation/t'
import { questionsErrorOf } from './rules-rsvp-questions.ts'
import type { WithRow } from './rules-with.ts'
import { storedWithRows, withRowsAnswer, withRowsInput } from './schema-with.ts'

// The settings of events and series. docs/recipes.md explains how to add one.

/** The groups of settings, as listed in the API's `ownFields` and `keeps`. */
export const settingGroups = [
  'title',
  'summary',
  'time',
  'place',
  'link',
  'seats',
  'roles',
  'cover',
  'privacy',
] as const
export type SettingGroup = (typeof settingGroups)[number]

type Definition = {
  /** The schema of a filled-in value in forms and API requests. `settingFields` lets it be emptied or left out. */
  input: z.ZodType
  /** The schema of the value in API responses. */
  answer: z.ZodType
  /** The schema of the column's value in an export. It must accept everything that `input` ever accepted. */
  stored: z.ZodType
  /** The setting's value until someone sets it, and after it is emptied. It is also the column's default. */
  initial: unknown
  /**
   * Who sees the setting. `public`: everyone, as part of `EventView`. `derived`: visitors see only values computed from
   * it, such as the total of seats. `private`: organizers, and others only through a query that checks who they are.
   */
  visibility: 'public' | 'derived' | 'private'
  group: SettingGroup
  /**
   * The formats that the setting fits, if not all. In any other, it is saved and shown as `initial`. A guest with a separate seat
   * is shown the settings of that seat's format.
   */
  modes?: readonly ('in-person' | 'online' | 'hybrid')[]
  /** The setting's name in the messages "The saved … is" and "Has its own …". */
  words: { saved: LazyText; own: LazyText }
}

// Partial setting definitions that `eventSettings` reuses, one for each column type.
const text = { answer: z.string(), stored: storableText(200_000), initial: '' }
const flag = { answer: z.boolean(), stored: z.boolean(), initial: false }
const count = { answer: z.int().min(0), stored: z.int32().min(0), initial: 0 }
const textOrNull = { answer: text.answer.optional(), stored: storableText(600).nullable(), initial: null }
const countOrNull = { answer: count.answer.optional(), stored: count.stored.nullable(), initial: null }

export const yesOrNo = (error: LazyText) => z.union([z.boolean(), z.stringbool()], { error })
const integerUpTo = (most: number, error = tLater('Enter a number from 0 to {max}.', { max: most })) =>
  z.coerce.number({ error }).int({ error }).min(0, { error }).max(most, { error })

/** A number of plus-ones: a guest's own, or an event's limit. */
export const plusOnes = integerUpTo(20)

const maxSeats = 100_000
const seats = z.coerce
  .number({ error: tLater('Enter a number.') })
  .int({ error: tLater('Enter a whole number.') })
  .min(1, { error: tLater('Enter at least 1 seat.') })
  .max(maxSeats, { error: tLater('Enter a number up to {max, number}.', { max: maxSeats }) })

/** The definition of a setting for how many people a role needs. */
function roleHeadcountSetting(name: LazyText) {
  const words = { saved: name, own: name }
  return { ...count, input: integerUpTo(20), visibility: 'derived', group: 'roles', words } as const
}

/** The definitions of all settings. Each is a column of both `Event` and `Series`, documented in the Prisma schema. */
export const eventSettings = {
  place: {
    ...textOrNull,
    input: label(tField('The place'), 200),
    visibility: 'derived',
    group: 'place',
    modes: ['in-person', 'hybrid'],
    words: { saved: tLater('place'), own: tLater('place') },
  },
  joinUrl: {
    ...textOrNull,
    input: webAddress,
    stored: storableUrl.nullable(),
    visibility: 'private',
    group: 'link',
    modes: ['online', 'hybrid'],
    words: { saved: tLater('link to join'), own: tLater('link') },
  },
  joinDetails: {
    ...text,
    input: prose(tField('How to join online'), 1000),
    visibility: 'private',
    group: 'link',
    modes: ['online', 'hybrid'],
    words: { saved: tLater('text on how to join online'), own: tLater('way to join online') },
  },
  capacity: {
    ...countOrNull,
    input: seats,
    visibility: 'derived',
    group: 'seats',
    words: { saved: tLater('number of seats'), own: tLater('seats') },
  },
  separateSeats: {
    ...flag,
    input: yesOrNo(tLater('Choose how seats are counted.')),
    visibility: 'derived',
    group: 'seats',
    modes: ['hybrid'],
    words: { saved: tLater('choice about separate seats'), own: tLater('online seats') },
  },
  onlineSeats: {
    ...countOrNull,
    input: seats,
    visibility: 'derived',
    group: 'seats',
    modes: ['hybrid'],
    words: { saved: tLater('number of seats online'), own: tLater('online seats') },
  },
  plusOnes: {
    ...count,
    input: plusOnes,
    visibility: 'public',
    group: 'seats',
    words: { saved: tLater('number of people that guests can bring'), own: tLater('plus-ones') },
  },
  rsvpHours: {
    ...countOrNull,
    input: z.preprocess(
      (value) => (value === 'end' ? null : value),
      integerUpTo(720, tLater('Choose a number of hours from 0 to 720.')).nullable(),
    ),
    stored: count.stored.max(100_000).nullable(),
    visibility: 'derived',
    group: 'seats',
    words: { saved: tLater('deadline for RSVPs'), own: tLater('RSVP deadline') },
  },
  approves: {
    ...flag,
    input: yesOrNo(tLater('Choose whether you approve RSVPs.')),
    visibility: 'public',
    group: 'seats',
    words: { saved: tLater('choice about approval'), own: tLater('approval setting') },
  },
  questions: {
    ...text,
    input: prose(tField('The questions'), 2000)
      // A full-width bar after the question separates choices too.
      .overwrite((lines) => lines.replace(/(?:[?？؟]| :: ).*/g, (choices) => choices.replaceAll('｜', '|')))
      .superRefine((lines, context) => {
        const problem = questionsErrorOf(lines)
        if (problem) context.addIssue({ code: 'custom', message: problem })
      }),
    visibility: 'derived',
    group: 'seats',
    words: { saved: tLater('list of questions'), own: tLater('questions') },
  },
  wantedModerators: roleHeadcountSetting(tLater('number of moderators')),
  wantedNoteTakers: roleHeadcountSetting(tLater('number of note-takers')),
  wantedHosts: roleHeadcountSetting(tLater('number of hosts')),
  wantedSpeakers: roleHeadcountSetting(tLater('number of speakers')),
  with: {
    input: withRowsInput,
    answer: withRowsAnswer,
    stored: storedWithRows,
    initial: [] as WithRow[],
    visibility: 'public',
    group: 'summary',
    words: { saved: tLater('“With” list'), own: tLater('“With” list') },
  },
} satisfies Record<string, Definition>

type Definitions = typeof eventSettings
export type SettingName = keyof Definitions
export const settingNames = Object.keys(eventSettings) as SettingName[]

export type EventSettings = { [Name in SettingName]: z.output<Definitions[Name]['stored']> }
export type ApiSettings = { [Name in SettingName]: z.output<Definitions[Name]['answer']> }

type PublicName = {
  [Name in SettingName]: Definitions[Name]['visibility'] extends 'public' ? Name : never
}[SettingName]
export const publicSettings = settingNames.filter((name) => eventSettings[name].visibility === 'public') as PublicName[]

/** The settings that don't fit an event's format, such as the place if it is online. */
export function settingsUnusedIn(mode: unknown): SettingName[] {
  return settingNames.filter((name) => {
    const { modes }: Definition = eventSettings[name]
    return modes?.every((one) => one !== mode)
  })
}

/** Resets the settings that don't fit the format. It adds none, so a public view gets no private ones. */
export function withUnusedSettingsReset<Values extends object>(values: Values, mode: unknown): Values {
  const unused = settingsUnusedIn(mode).filter((name) => name in values)
  return { ...values, ...Object.fromEntries(unused.map((name) => [name, eventSettings[name].initial])) }
}

export function mapSettings<Value>(valueFor: (name: SettingName) => Value): Record<SettingName, Value> {
  return Object.fromEntries(settingNames.map((name) => [name, valueFor(name)])) as Record<SettingName, Value>
}

type CommonPart = Exclude<keyof Definition, 'modes'>
export type EachSetting<Part extends CommonPart> = { [Name in SettingName]: Definitions[Name][Part] }

/** Collects one part of every setting's definition. For example, `'answer'` gives the fields of a response. */
export function pickFromEachSetting<Part extends CommonPart>(part: Part): EachSetting<Part> {
  return mapSettings((name) => eventSettings[name][part]) as EachSetting<Part>
}

/** The settings as fields of a form or request. A blank or null field is emptied, and one that is left out stays. */
export const settingFields = mapSettings((name) => clearable(eventSettings[name].input)) as {
  [Name in SettingName]: Clearable<Definitions[Name]['input']>
}

export function pick<From, Name extends keyof From>(from: From, names: readonly Name[]): Pick<From, Name> {
  return Object.fromEntries(names.map((name) => [name, from[name]])) as Pick<From, Name>
}
