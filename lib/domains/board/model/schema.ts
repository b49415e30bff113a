import { z } from 'zod'
import { boardDurationSchema, boardRuleChanges } from '#domains/site/schema-board-defaults'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { findUrls, missingUrlMessage, withCleanUrls } from '#lib/markdown/urls'
import { paths } from '#lib/paths'
import { withoutRoomCodes } from '#lib/text/room-link'
import { hasVisibleText, id, label, prose } from '#lib/text/schemas'
import { type LazyText, t, tField, tLater } from '#lib/translation/t'
import { MAX_LET_IN, MAX_TABLES } from './state.ts'
import { TEXT_LIMITS } from './text-limits.ts'

const title = label(tField('The title'), TEXT_LIMITS.title)
const details = prose(tField('The details'), TEXT_LIMITS.details).refine((text) => !isTooSlowToParse(text), {
  error: tLater('The details have too many brackets or marks inside each other. Remove some.'),
})
const oneLine = (name: LazyText) =>
  prose(name, TEXT_LIMITS.note, 'one')
    .refine(hasVisibleText, { error: () => t('{field} is missing.', { field: name() }) })
    .overwrite(withCleanUrls)
const lineText = oneLine(tField('The note'))
const lineKind = z.enum(['note', 'takeaway', 'decision', 'action', 'link'], { error: tLater('Choose a kind of note.') })

function linkHasUrl(line: { kind: string; text: string }): boolean {
  return line.kind !== 'link' || findUrls(line.text).length > 0
}
function onlyActionsAreAssigned(line: { kind: string; ownerId?: string | null; due?: string | null }): boolean {
  return line.kind === 'action' || (!line.ownerId && !line.due)
}
const NOT_AN_ACTION = { path: ['kind'], error: tLater('Only actions can have an owner and a due date.') }
const MISSING_URL = { path: ['text'], error: missingUrlMessage }

export const dueDate = z.iso.date({ error: tLater('Write the date like 2026-11-30.') })

const participantName = label(tField('The name'), 60).overwrite(withoutRoomCodes)

export const leftOverChange = z.object({
  action: z.enum(['bring', 'drop', 'undo']),
  fromBoardId: id,
  fromTopicId: id,
})

export type LeftOverChange = z.output<typeof leftOverChange>

export const boardParams = z.object({
  boardId: z.uuid().toLowerCase().describe('The `id` of the event. Every event has one board.'),
})

/** The request body for joining a board. */
export const participantBody = z.strictObject({
  id: id.describe(
    'A UUID that the client makes. It becomes the id of a new participant. The answer has the id to use.',
  ),
  name: participantName,
  member: z
    .literal(true)
    .optional()
    .describe(
      'Set this to join only as a member. If the session has ended, the request is refused instead of adding a guest.',
    ),
  watching: z.literal(true).optional().describe('Set this to join without taking part, as a member’s hidden tab does.'),
  again: z
    .literal(true)
    .optional()
    .describe(
      'Set this to take part as the participant that the cookies name. If they name none, the request is refused instead of adding one.',
    ),
  code: z
    .string()
    .max(40, { error: tLater('That’s too long. The limit is {max} characters.', { max: 40 }) })
    .optional()
    .describe(
      'The board’s secret code, from the fragment of the room’s link. It opens private notes, also for a participant who has joined before. A wrong one is refused only if the board requires the code.',
    ),
  joinToken: z
    .string()
    .max(200, { error: tLater('That’s too long. The limit is {max} characters.', { max: 200 }) })
    .optional()
    .describe(
      'The token of a guest’s personal link. Every client that joins with it is the same participant, so take `participantId` from the answer. `sign-in-needed` means that the link isn’t enough for this client.',
    ),
  keepName: z
    .literal(true)
    .optional()
    .describe('Set this if no one typed `name`. The guest of a personal link then keeps the name that they have.'),
  merge: z
    .literal(true)
    .optional()
    .describe(
      'Merges the guest who joined from this client into the participant of the personal link, or into the signed-in member. An open board does the latter by itself, until the event is over.',
    ),
})

const topicRef = { id, topicId: id }
const onlookerRefs = { id, participantIds: z.array(id).min(1).max(MAX_LET_IN) }
const personRef = { id, participantId: id }
const assigned = {
  ownerId: id.nullable().exactOptional().describe('Only for actions: the participant who does it.'),
  due: dueDate.nullable().exactOptional().describe('Only for actions: the due date.'),
}
const sinceStartOver = {
  startOverId: id
    .nullable()
    .exactOptional()
    .describe(
      'The last `start-over` in `acts` when the text was written, or null for none. After another one, it is refused with `started-over`.',
    ),
}
const plainCommand = <T extends string>(type: T) => z.strictObject({ id, type: z.literal(type) })
const topicCommand = <T extends string>(type: T) => z.strictObject({ ...topicRef, type: z.literal(type) })
const personCommand = <T extends string>(type: T) => z.strictObject({ ...personRef, type: z.literal(type) })
const expectedId = z
  .uuid({ error: tLater('This doesn’t say which timer or topic it’s for. If you pressed a button, reload the page.') })
  .toLowerCase()
  .describe(
    'The timebox, topic or clock that the sender saw. A late command is refused instead of affecting the next one.',
  )
const timeboxRef = { id, timeboxId: expectedId }
const timeboxCommand = <T extends string>(type: T) => z.strictObject({ ...timeboxRef, type: z.literal(type) })
const handCommand = <T extends string>(type: T) =>
  z.strictObject({ ...personRef, topicId: expectedId, type: z.literal(type) })
const phase = z.enum(['collecting', 'voting', 'discussing', 'closed'], { error: tLater('Choose a phase.') })
const keepUntouched = z
  .boolean()
  .exactOptional()
  .describe(
    'Doesn’t finish a topic that first started under a minute ago, and has no note or thumb vote. Going back to collecting or voting returns it to the list. Otherwise it is parked, but only if another topic has a note or ran two minutes.',
  )
const parkTopicIds = z
  .array(id)
  .max(MAX_TABLES, { error: tLater('Choose at most {max} topics.', { max: MAX_TABLES }) })
  .exactOptional()
  .describe('Parks these topics instead of finishing them. Topics that the command doesn’t end are ignored.')
const leftoverCommand = <T extends string>(type: T) =>
  z.strictObject({
    id,
    type: z.literal(type),
    topicId: id.nullable().describe('An undiscussed topic of a closed board, or null for all of them.'),
  })
const paperCount = z
  .int({ error: tLater('Enter a whole number.') })
  .min(0, { error: tLater('Enter 0 or more.') })
  .max(500, { error: tLater('Enter 500 or less.') })
const oneToTwelve = (error: LazyText) => z.int({ error }).min(1, { error }).max(MAX_TABLES, { error })
const table = oneToTwelve(tLater('Choose a table from 1 to {max}.', { max: MAX_TABLES }))
const hideable = {
  id,
  targetId: id,
  what: z.enum(['topic', 'line', 'person'], { error: tLater('Choose what to hide.') }),
}

/**
 * The schema of all board commands; unknown keys are refused. The client makes `id`, so that the server can recognize a
 * retry (rule 2 in docs/architecture.md).
 */
export const boardCommand = z.discriminatedUnion(
  'type',
  [
    z
      .strictObject({
        id,
        type: z.literal('propose'),
        title,
        details: details.default(''),
        anonymous: z.literal(true).exactOptional(),
      })
      .describe('The command’s `id` becomes the id of the topic.'),
    z.strictObject({ id, type: z.literal('carry-in'), fromBoardId: id, fromTopicId: id }),
    z.strictObject({
      ...topicRef,
      type: z.literal('edit-topic'),
      title: title.exactOptional().describe('Stays if it is left out.'),
      details: details.exactOptional().describe('They stay if they are left out. An empty string clears them.'),
      onlyTitle: z
        .boolean()
        .exactOptional()
        .describe('Ignores `details`, and lets a moderator change anyone’s waiting topic.'),
    }),
    topicCommand('withdraw-topic').describe('Refused with `has-notes` if others have written notes on the topic.'),
    topicCommand('remove-topic'),
    topicCommand('offer-intro'),
    topicCommand('withdraw-intro'),
    topicCommand('park-topic'),
    topicCommand('unpark-topic'),
    topicCommand('return-topic').describe(
      'Puts a discussed topic back on the list, with its notes and the votes that weren’t spent since.',
    ),
    z.strictObject({ ...topicRef, type: z.literal('move-topic'), beforeId: id.nullable() }),
    z.strictObject({ ...topicRef, type: z.literal('merge-topics'), intoId: id }),
    topicCommand('unmerge-topic'),
    leftoverCommand('drop-topic'),
    leftoverCommand('carry-topic'),
    z.strictObject({
      id,
      type: z.literal('rate'),
      value: z
        .int({ error: tLater('Choose one of the five.') })
        .min(1)
        .max(5),
    }),
    z.strictObject({ id, type: z.literal('set-takeaway'), text: oneLine(tField('The takeaway')), ...sinceStartOver }),
    plainCommand('remove-takeaway'),
    z
      .strictObject({
        ...topicRef,
        type: z.literal('add-topic-takeaway'),
        text: oneLine(tField('The takeaway')),
        ...sinceStartOver,
      })
      .describe('Adds a takeaway to a discussed topic, for a day after closing.'),
    z.strictObject({ id, type: z.literal('change-name'), name: participantName }),

    topicCommand('vote').describe('Refused with `votes-moved` once a guest’s votes have moved to their RSVP.'),
    topicCommand('unvote'),
    z.strictObject({ id, type: z.literal('set-done'), done: z.boolean({ error: tLater('Say whether you’re done.') }) }),
    plainCommand('fresh-ballots'),
    z.strictObject({ id, type: z.literal('set-paper-voters'), count: paperCount }),
    z.strictObject({ ...topicRef, type: z.literal('set-paper-votes'), votes: paperCount }),

    z.strictObject({
      id,
      type: z.literal('set-phase'),
      phase,
      from: phase
        .exactOptional()
        .describe('The phase that the sender saw. The command is refused if the board is in another phase by now.'),
      finishTopicId: id
        .exactOptional()
        .describe(
          'The running topic to finish when going back to collecting or voting. Without it, or in a split room, that gets `topic-in-progress` while a topic runs, unless `keepUntouched` returns every running topic.',
        ),
      keepUntouched,
      parkTopicIds,
    }),
    plainCommand('reopen'),
    plainCommand('start-over').describe(
      'Ends a rehearsal: topics wait again, and notes, ratings and times are deleted. It has no `undo`. It is refused once Join has opened, and while the notes are published.',
    ),
    z.strictObject({ id, type: z.literal('start-clock'), seconds: boardDurationSchema(tField('The time'), 10) }),
    z.strictObject({ id, type: z.literal('stop-clock'), clockId: expectedId }),
    z.strictObject({ id, type: z.literal('change-settings'), settings: boardRuleChanges }),
    plainCommand('lock-board'),
    plainCommand('unlock-board'),
    plainCommand('take-over'),
    plainCommand('renew-code'),
    z.strictObject({ id, type: z.literal('undo'), actId: id }),

    z.strictObject({
      id,
      type: z.literal('set-tables'),
      count: oneToTwelve(tLater('Choose 1 to {max} tables.', { max: MAX_TABLES })),
    }),
    z.strictObject({
      id,
      type: z.literal('name-table'),
      table,
      name: label(tField('The name'), 30).nullable().describe('Everyone can read it. Null removes the name.'),
    }),
    z.strictObject({ id, type: z.literal('sit'), table }),
    z.strictObject({
      ...topicRef,
      type: z.literal('start-topic'),
      table: table.exactOptional().describe('The default is 1.'),
    }),
    timeboxCommand('pause-timebox'),
    timeboxCommand('resume-timebox'),
    z.strictObject({
      ...timeboxRef,
      type: z.literal('extend-timebox'),
      seconds: z
        .int({ error: tLater('Enter whole seconds.') })
        .min(-600, { error: tLater('Take off 10 minutes or less at a time.') })
        .max(600, { error: tLater('Add 10 minutes or less at a time.') })
        .refine((seconds) => seconds !== 0, { error: tLater('Add or take off at least 1 second.') }),
    }),
    timeboxCommand('end-timebox'),
    timeboxCommand('continue-topic'),
    timeboxCommand('finish-topic')
      .extend({ keepUntouched, parkTopicIds })
      .describe('Starts no other topic. Neither does the outcome of a thumb vote.'),
    z
      .strictObject({
        ...timeboxRef,
        type: z.literal('next-topic'),
        topicId: id.describe(
          'The topic to start at the same table. If it is hidden or no longer open, the running topic is only finished, and the entry in `acts` has the `kind` `finish-topic`.',
        ),
        keepUntouched,
        parkTopicIds,
      })
      .describe(
        'Finishes the topic of `timeboxId` and starts `topicId`, as one entry in `acts` with one `undo`. It is refused once that timebox is gone, so two senders never skip a topic.',
      ),
    timeboxCommand('hold-outcome'),
    z
      .strictObject({
        ...timeboxRef,
        type: z.literal('thumb'),
        value: z.enum(['up', 'sideways', 'down'], { error: tLater('Vote with your thumb up, sideways, or down.') }),
      })
      .describe('In a split room, it is refused until the participant has sent `sit`.'),
    handCommand('raise-hand'),
    handCommand('lower-hand'),
    z.strictObject({ id, topicId: expectedId, type: z.literal('call-on'), participantId: id.nullable() }),

    z
      .strictObject({
        ...topicRef,
        type: z.literal('add-line'),
        kind: lineKind,
        text: lineText,
        ...assigned,
        ...sinceStartOver,
      })
      .refine(linkHasUrl, MISSING_URL)
      .refine(onlyActionsAreAssigned, NOT_AN_ACTION)
      .describe('Also works for a day after closing.'),
    z
      .strictObject({ id, lineId: id, type: z.literal('edit-line'), kind: lineKind, text: lineText, ...assigned })
      .refine(linkHasUrl, MISSING_URL)
      .refine(onlyActionsAreAssigned, NOT_AN_ACTION)
      .describe(
        'An action keeps its `ownerId` and `due` if they are left out. Null clears them. Also works for a day after closing.',
      ),
    z.strictObject({ id, lineId: id, type: z.literal('remove-line') }),

    z
      .strictObject({
        ...onlookerRefs,
        type: z.literal('let-in'),
        evenIfTurnedDown: z
          .literal(true)
          .exactOptional()
          .describe('For moderators. Otherwise such people are skipped.'),
      })
      .describe('Lets onlookers read private notes. Anyone who reads them can send it. It has no `undo`.'),
    z
      .strictObject({ ...onlookerRefs, type: z.literal('turn-down') })
      .describe('Ends the `waits` of onlookers, who stay on the board. It has no `undo`.'),
    z.strictObject({
      ...personRef,
      type: z.literal('remove-participant'),
      words: z
        .literal(true)
        .exactOptional()
        .describe(
          'Also removes their topics and notes. A topic that is running or has others’ notes is hidden instead.',
        ),
    }),
    personCommand('readmit-participant'),
    personCommand('make-moderator'),
    personCommand('end-moderator'),
    z.strictObject({ ...hideable, type: z.literal('hide') }),
    z.strictObject({ ...hideable, type: z.literal('restore') }),
  ],
  { error: tLater('There’s no such command. You can find all commands in {path}.', { path: paths.api.document() }) },
)

export type BoardCommand = z.infer<typeof boardCommand>
export type BoardCommandInput = z.input<typeof boardCommand>
export type ParticipantBody = z.infer<typeof participantBody>
