import { z } from 'zod'
import { type LazyText, t, tField, tLater } from '#lib/translation/t'
import { parseTimeboxes, timeboxesFormatError } from './rules-timeboxes.ts'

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

const yesOrNo = z.boolean({ error: tLater('Choose yes or no.') })

const rules = {
  votesEach: z
    .int({ error: tLater('Votes can be 1 to 10.') })
    .min(1, { error: tLater('Votes can be 1 to 10.') })
    .max(10, { error: tLater('Votes can be 1 to 10.') })
    .describe('Votes per person.'),
  stacking: yesOrNo.describe('Whether people can give a topic more than one vote.'),
  votesHidden: yesOrNo.describe('Whether vote counts stay secret until voting closes.'),
  votesNamed: yesOrNo.describe('Whether participants see who voted for what, once they see the votes.'),
  topicsHidden: yesOrNo.describe('Whether other people’s topics are hidden until voting starts.'),
  authorsHidden: yesOrNo.describe('Whether authors are hidden until voting ends.'),
  selfVotes: yesOrNo.describe('Whether people can vote for their own topics.'),
  notesHidden: yesOrNo.describe('Whether only people who took part can read the board’s notes.'),
  chathamHouse: yesOrNo.describe('The Chatham House Rule: no one sees who proposed, wrote or voted for what.'),
  earlyVoting: yesOrNo.describe('Whether people can vote before the event.'),
  admission: z
    .enum(['guests', 'code', 'members', 'rsvps'], { error: tLater('Choose who can join.') })
    .describe(
      'Who can join. `guests`: anyone who gives a name. `code`: people with the board’s code or an RSVP. `members`: members. `rsvps`: only people with an RSVP.',
    ),
  ladder: z
    .array(boardDurationSchema(tField('A timebox'), 5), { error: tLater('List the timeboxes.') })
    .min(1, { error: tLater('A topic needs a timebox.') })
    .max(maxTimeboxes, { error: tLater('A topic can have up to {max} timeboxes.', { max: maxTimeboxes }) })
    .describe('The timeboxes of a topic, in seconds. The last one repeats.'),
  romanVoteSeconds: z
    .int(thumbVoteRange)
    .min(0, thumbVoteRange)
    .max(300, thumbVoteRange)
    .describe(
      'How long a thumb vote is open at most: it ends two seconds after everyone has voted. At 0, it is open until the moderator ends it.',
    ),
  realThumbs: yesOrNo.describe('Whether people vote with their hands. A thumb vote then waits for the moderator.'),
}

/** The schema of a board's rules in JSON. `siteSettings` parses the same rules from a form. */
export const boardRules = z.strictObject(rules)
/** The rules of a board. A new board copies those of the site. */
export type BoardDefaults = z.infer<typeof boardRules>

export const boardRuleChanges = z
  .strictObject({
    votesEach: rules.votesEach.exactOptional(),
    stacking: rules.stacking.exactOptional(),
    votesHidden: rules.votesHidden.exactOptional(),
    votesNamed: rules.votesNamed.exactOptional(),
    topicsHidden: rules.topicsHidden.exactOptional(),
    authorsHidden: rules.authorsHidden.exactOptional(),
    selfVotes: rules.selfVotes.exactOptional(),
    notesHidden: rules.notesHidden.exactOptional(),
    chathamHouse: rules.chathamHouse.exactOptional(),
    earlyVoting: rules.earlyVoting.exactOptional(),
    admission: rules.admission.exactOptional(),
    ladder: rules.ladder.exactOptional(),
    romanVoteSeconds: rules.romanVoteSeconds.exactOptional(),
    realThumbs: rules.realThumbs.exactOptional(),
  })
  .refine((changes) => Object.keys(changes).length > 0, { error: tLater('Change something.') })

/** A list of timeboxes in the format of `parseTimeboxes`. Reports errors for the whole list, because it is one form field. */
export const timeboxesText = z.string({ error: tLater('List the timeboxes.') }).transform((text, context) => {
  const ladder = parseTimeboxes(text)
  const checked = ladder && rules.ladder.safeParse(ladder)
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
