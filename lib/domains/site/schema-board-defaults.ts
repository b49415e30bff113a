import { z } from 'zod'
import { checkbox } from '#lib/text/schemas'
import { type LazyText, t, tField, tLater } from '#lib/translation/t'
import { defaultThumbVoteSeconds, parseTimeboxes, timeboxesFormatError } from './rules-timeboxes.ts'

// The settings of boards, each defined once. The site's form and row, a board's row and commands, the API's document and
// the export follow from `boardSettings`.

const range = (what: LazyText, least: number, most: number) => ({
  error: () => t('{field} can be {least} to {most} seconds.', { field: what(), least, most }),
})
const thumbVoteRange = range(tField('The thumb vote'), 0, 300)

/** The schema for a board's duration setting: whole seconds, from `least` up to an hour. */
export function boardDurationSchema(what: LazyText, least: number): z.ZodInt {
  const error = range(what, least, 3600)
  return z.int(error).min(least, error).max(3600, error)
}

/** The most timebox lengths that a board's settings can list. The last one repeats. */
export const maxTimeboxes = 6

const timeboxes = z
  .array(boardDurationSchema(tField('A timebox'), 5), { error: tLater('List the timeboxes.') })
  .min(1, { error: tLater('A topic needs a timebox.') })
  .max(maxTimeboxes, { error: tLater('A topic can have up to {max} timeboxes.', { max: maxTimeboxes }) })
  .describe('The timeboxes of a topic, in seconds. The last one repeats.')

/** A list of timeboxes in the format of `parseTimeboxes`. Reports errors for the whole list, because it is one form field. */
const timeboxesText = z.string({ error: tLater('List the timeboxes.') }).transform((text, context) => {
  const ladder = parseTimeboxes(text)
  const checked = ladder && timeboxes.safeParse(ladder)
  if (checked?.success) return checked.data
  for (const message of new Set(checked?.error.issues.map((issue) => issue.message) ?? [timeboxesFormatError()]))
    context.addIssue({ code: 'custom', message })
  return z.NEVER
})

/** The form field that lists the lengths of a topic's extensions: the timeboxes after the first. It may be empty. */
export const extensionsText = z.preprocess(
  (text) => (typeof text === 'string' && text.trim() === '' ? undefined : text),
  timeboxesText.optional(),
)

function boundedIntegerSchema(
  what: LazyText,
  least: number,
  most: number,
  unset: number,
): z.ZodDefault<z.ZodCoercedNumber> {
  const range = { error: () => t('{field} can be {least} to {most}.', { field: what(), least, most }) }
  return z.coerce.number(range).int(range).min(least, range).max(most, range).default(unset)
}

const yesOrNo = z.boolean({ error: tLater('Choose yes or no.') })

const admission = z
  .enum(['guests', 'code', 'members', 'rsvps'], { error: tLater('Choose who can join.') })
  .describe(
    'Who can join. `guests`: anyone who gives a name. `code`: people with the board’s code or an RSVP. `members`: members. `rsvps`: only people with an RSVP.',
  )

const defaultVotesEach = 3
const defaultAdmission = 'guests' as const
const defaultTimeboxes = [300, 180, 120]

type Definition = {
  /** The schema of the value in JSON: in commands, views and exports. */
  input: z.ZodType
  /** The schema of its field in the site's form. */
  form: z.ZodType
  /** The schema of the value in an export, if that isn't `input`. It must accept everything that `input` ever accepted. */
  stored?: z.ZodType
  /** The setting's value until an organizer sets it. It is also the default of its column in `Site`. */
  initial: unknown
  /** The SQL type of its column in `Board`. Null if the board's event has the column. */
  sqlType: string | null
}

// Partial definitions that `boardSettings` reuses.
const flag = { form: checkbox, sqlType: 'boolean' }
const flagOfEvent = { form: checkbox, sqlType: null }

/** The definitions of all settings of a board, in the order of the API and of exports. Each is a column of `Site` too. */
const boardSettings = {
  votesEach: {
    input: z
      .int({ error: tLater('Votes can be 1 to 10.') })
      .min(1, { error: tLater('Votes can be 1 to 10.') })
      .max(10, { error: tLater('Votes can be 1 to 10.') })
      .describe('Votes per person.'),
    form: boundedIntegerSchema(tField('Votes'), 1, 10, defaultVotesEach),
    initial: defaultVotesEach,
    sqlType: 'int',
  },
  stacking: {
    ...flag,
    input: yesOrNo.describe('Whether people can give a topic more than one vote.'),
    initial: false,
  },
  votesHidden: {
    ...flag,
    input: yesOrNo.describe('Whether vote counts stay secret until voting closes.'),
    initial: true,
  },
  votesNamed: {
    ...flag,
    input: yesOrNo.describe('Whether participants see who voted for what, once they see the votes.'),
    initial: false,
  },
  topicsHidden: {
    ...flag,
    input: yesOrNo.describe('Whether other people’s topics are hidden until voting starts.'),
    initial: false,
  },
  authorsHidden: {
    ...flag,
    input: yesOrNo.describe('Whether authors are hidden until voting ends.'),
    initial: false,
  },
  selfVotes: {
    ...flag,
    input: yesOrNo.describe('Whether people can vote for their own topics.'),
    initial: true,
  },
  notesHidden: {
    ...flagOfEvent,
    input: yesOrNo.describe(
      'Whether the board’s notes are private: only for people who took part, and have a seat, a check-in, a role or the room’s link, or were let in.',
    ),
    initial: false,
  },
  chathamHouse: {
    ...flagOfEvent,
    input: yesOrNo.describe('The Chatham House Rule: no one sees who proposed, wrote or voted for what.'),
    initial: false,
  },
  earlyVoting: {
    ...flag,
    input: yesOrNo.describe('Whether people can vote before the event.'),
    initial: true,
  },
  admission: {
    input: admission,
    form: admission.default(defaultAdmission),
    initial: defaultAdmission,
    // Not translated: a type of the database.
    sqlType: '"Admission"',
  },
  ladder: {
    input: timeboxes,
    // The lengths of all of a topic's timeboxes, or only of the first if the form sends the rest in `extensions`.
    form: timeboxesText.default(defaultTimeboxes),
    initial: defaultTimeboxes,
    sqlType: 'int[]',
  },
  romanVoteSeconds: {
    input: z
      .int(thumbVoteRange)
      .min(0, thumbVoteRange)
      .max(300, thumbVoteRange)
      .describe(
        'How long a thumb vote is open at most: it ends two seconds after everyone has voted. At 0, it is open until the moderator ends it.',
      ),
    form: z.preprocess(
      (value) => (value === '' ? undefined : value),
      boundedIntegerSchema(tField('Seconds for the thumb vote'), 0, 300, defaultThumbVoteSeconds),
    ),
    initial: defaultThumbVoteSeconds,
    sqlType: 'int',
  },
  realThumbs: {
    ...flag,
    input: yesOrNo.describe('Whether people vote with their hands. A thumb vote then waits for the moderator.'),
    // The released schema of exports has no description here. A new setting needs no `stored`.
    stored: z.boolean(),
    initial: false,
  },
} satisfies Record<string, Definition>

type Definitions = typeof boardSettings
type SettingName = keyof Definitions
const settingNames = Object.keys(boardSettings) as SettingName[]

export function mapBoardSettings<Value>(
  valueFor: (definition: Definition, name: SettingName) => Value,
): Record<SettingName, Value> {
  const entries = settingNames.map((name) => [name, valueFor(boardSettings[name], name)])
  return Object.fromEntries(entries) as Record<SettingName, Value>
}

type Part = 'input' | 'form' | 'initial'
type EachSetting<P extends Part> = { [Name in SettingName]: Definitions[Name][P] }

/** Collects one part of every setting's definition. */
function pickFromEachSetting<P extends Part>(part: P): EachSetting<P> {
  return mapBoardSettings((definition) => definition[part]) as EachSetting<P>
}

/** The schema of a board's rules in JSON. */
export const boardRules = z.strictObject(pickFromEachSetting('input'))
/** The rules of a board. A new board copies those of the site. */
export type BoardDefaults = z.infer<typeof boardRules>

export const defaultBoard: BoardDefaults = pickFromEachSetting('initial')

/** The settings as fields of the site's form. */
export const boardFormFields = pickFromEachSetting('form')

const optionalRules = mapBoardSettings(({ input }) => input.exactOptional()) as {
  [Name in SettingName]: z.ZodExactOptional<Definitions[Name]['input']>
}

export const boardRuleChanges = z
  .strictObject(optionalRules)
  .refine((changes) => Object.keys(changes).length > 0, { error: tLater('Change something.') })

export type BoardColumnName = {
  [Name in SettingName]: Definitions[Name]['sqlType'] extends string ? Name : never
}[SettingName]

/** The settings that are columns of `Board`, with their SQL types. */
export const boardSettingColumns = Object.fromEntries(
  Object.entries(mapBoardSettings(({ sqlType }) => sqlType)).filter(([, sqlType]) => sqlType !== null),
) as Record<BoardColumnName, string>
