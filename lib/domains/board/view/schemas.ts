import { z } from 'zod'
import type { Carried, Current, PhaseClock } from '#domains/board/model/state'
import type { Tally } from '#domains/board/rules/thumb-vote'
import { boardRules } from '#domains/site/schema-board-defaults'

// The schemas of the board's views, for the OpenAPI document, and the types that are inferred from them. Code that
// runs in browsers must use `import type`, so that Zod stays out of its bundle.

const id = z.uuid()
const count = z.int().min(0)
const instant = z.number().describe('Milliseconds since 1970.')
const flag = z.literal(true).exactOptional()
const topicText = { id, title: z.string(), details: z.string() }

const current = z.strictObject({
  topicId: id,
  timebox: z.strictObject({
    id,
    number: count,
    lengthMs: z.number(),
    endsAt: instant.nullable().describe('Set while the timebox runs.'),
    leftMs: z.number().nullable().describe('Set while the timebox is paused.'),
  }),
  clockStartedAt: instant.nullable().describe('Null while the timebox is paused.'),
  roundId: id.nullable().describe('The thumb vote, once time is up.'),
}) satisfies z.ZodType<Current>

const clock = z.strictObject({ id, lengthMs: z.number(), endsAt: instant }) satisfies z.ZodType<PhaseClock>
const tally = z.strictObject({ up: count, sideways: count, down: count }) satisfies z.ZodType<Tally>
const carried = z.strictObject({
  boardId: id,
  topicId: id,
  own: z.boolean().describe('Whether its author carried it over. False while authors are hidden.'),
}) satisfies z.ZodType<Carried>

const round = z
  .strictObject({
    id,
    topicId: id,
    open: z.boolean(),
    endsAt: instant.nullable().describe('Null if the vote stays open until the moderator decides.'),
    headCount: count.describe('How many participants count: those who have voted, and those whom the vote waits for.'),
    thumbs: count.describe('How many participants have voted.'),
    tally: tally.nullable().describe('Null while the vote is open, except for moderators if it has no time limit.'),
    outcome: z
      .enum(['continue', 'move-on', 'undecided'])
      .nullable()
      .describe('`undecided` leaves the decision to the moderator.'),
    actsAt: instant.nullable().describe('When the outcome takes effect. Null if it will not, or already has.'),
    afterNoThumbs: flag.describe('For moderators, while the vote is open: no one voted in the table’s previous one.'),
  })
  .describe('The open thumb vote, or else the last one.')
export type RoundView = z.infer<typeof round>

// One table of a split room. It has no vote counts: their change would reveal the votes of whoever switches tables.
const table = z.strictObject({
  id: z.string().describe('The table’s number as text. Patches use it as the key.'),
  number: count,
  people: count.describe('How many people chose this table.'),
  hands: count,
  current: current.nullable(),
  round: round.nullable(),
  speakerId: id.nullable(),
  undoable: id.nullable().describe('The table’s last entry in the moderator log, if it can be undone.'),
})
export type TableView = z.infer<typeof table>

const topic = z
  .strictObject({
    ...topicText,
    status: z.enum(['open', 'discussing', 'discussed', 'parked', 'merged', 'removed']),
    position: count,
    authorId: id
      .exactOptional()
      .describe(
        'Missing for anonymous topics and in views without names. Only for moderators while authors are hidden.',
      ),
    anonymous: flag,
    votes: count.exactOptional().describe('Includes paper votes. Missing while votes are hidden.'),
    guestVotes: count.exactOptional().describe('How many votes are from guests. Only for moderators.'),
    paperVotes: count.exactOptional().describe('Votes that a moderator entered. Moderators always see them.'),
    voters: z.array(id).exactOptional().describe('Only if the board shows who voted for what.'),
    interest: count.exactOptional().describe('The votes that the topic had before votes were reset.'),
    merged: z
      .array(z.strictObject({ ...topicText, hidden: flag, secret: flag }))
      .exactOptional()
      .describe('The topics that were merged into this one.'),
    placed: flag.describe('A moderator set its place in the order, regardless of votes.'),
    reached: flag.describe(
      'Only on a closed board: the topic was not finished, but it has run and has a visible note.',
    ),
    dropped: flag.describe('The topic is not carried over to the next meeting.'),
    introducerId: id.exactOptional().describe('The participant who introduces the topic.'),
    introduced: flag.describe('Someone introduces the topic. Replaces `introducerId` in views without names.'),
    carried: carried.exactOptional().describe('The topic of an earlier board that this one was copied from.'),
    spentMs: z.number().describe('The time spent on the topic, without pauses and the running timebox.'),
    continued: count.describe('How often the topic got another timebox.'),
    discussedOrder: count.nullable(),
    table: count.exactOptional().describe('In a split room: the table at which the topic is or was discussed.'),
    queue: count.exactOptional().describe('In a split room: the table in whose queue this open topic waits.'),
    hidden: flag.describe('A moderator has hidden the topic. Only moderators get its text; others get a placeholder.'),
    secret: flag.describe('The text is a placeholder until voting starts. The author finds the text in `me.secrets`.'),
  })
  .meta({ id: 'Topic' })
export type TopicView = z.infer<typeof topic> & {
  /** Set in the browser: the same as `queue`, but only if that is not the viewer's table. */
  elsewhere?: number
  /** Set in the browser: the topic was proposed or edited here, and is not saved yet. */
  pending?: true
}

const line = z.strictObject({
  id,
  topicId: id,
  kind: z.enum(['note', 'takeaway', 'decision', 'action', 'link']),
  text: z.string(),
  authorId: id.exactOptional(),
  ownerId: id.exactOptional().describe('For actions: the participant who does it.'),
  due: z.iso.date().exactOptional(),
  hidden: flag,
  secret: flag.describe('The text is a placeholder until voting starts.'),
})
export type LineView = z.infer<typeof line> & { pending?: true }

const takeaway = line.pick({ id: true, text: true, authorId: true, hidden: true })
export type TakeawayView = z.infer<typeof takeaway> & { pending?: true }

const person = z.strictObject({
  id,
  name: z.string(),
  guest: z.boolean().describe('True only for those who joined with neither a seat nor a session.'),
  moderates: flag,
  waits: flag.describe('They take part, but can’t read the private notes. Only for those who can. See `let-in`.'),
  turnedDown: flag.describe('In place of `waits`, after `turn-down`. Only for moderators.'),
  hand: count.exactOptional().describe('Their place in the speaking queue of their table, from 1.'),
  table: count.exactOptional().describe('The table that they chose. Missing on a closed board.'),
  hidden: flag,
})
export type PersonView = z.infer<typeof person>

const act = z.strictObject({
  id,
  kind: z.string().describe('What was done. Expect new kinds.'),
  by: id
    .nullable()
    .describe('The participant who did it. Null if a vote or the site did, or if this viewer may not know.'),
  target: id.nullable().describe('The topic, note or participant that it affected, if this viewer may know.'),
  others: z
    .array(id)
    .exactOptional()
    .describe('The topic that `target` was merged into. For moderators, also who was let in or turned down.'),
  at: instant,
  table: count.exactOptional().describe('In a split room: the table that it affected.'),
  undone: flag,
  undoneBy: id.exactOptional(),
})
/** An entry of the moderator log. */
export type ActView = z.infer<typeof act>

const ratings = z.strictObject({
  count: count.describe('How many people rated the meeting.'),
  values: z.array(count).nullable().describe('How often each rating from 1 to 5 was given. Null if too few rated.'),
})
export type Ratings = z.infer<typeof ratings>

const boardView = z.strictObject({
  version: count,
  stage: z.enum(['before', 'running', 'closed']),
  phase: z.enum(['collecting', 'voting', 'discussing', 'closed']),
  proposing: z.boolean(),
  voting: z.boolean(),
  votesHidden: z.boolean().describe('Whether votes are hidden now.'),
  settings: boardRules,
  locked: z.boolean().describe('Whether the board is closed to new participants.'),
  closedAt: instant.nullable(),
  clock: clock.nullable().describe('A countdown for proposing or voting. Nothing happens automatically at its end.'),
  done: count.describe('How many participants have said that they are done voting, whether or not they voted.'),
  paperVoters: count.describe('How many people without a device the moderator enters votes for.'),
  speakerId: id.nullable(),
  deputyId: id.nullable().describe('The acting moderator, who stands in while no moderator is connected.'),
  cancelled: z.boolean().describe('Whether the event was canceled. The board is then read-only, as if it were closed.'),
  current: current.nullable().describe('The topic that is being discussed.'),
  round: round.nullable(),
  tables: z
    .array(table)
    .exactOptional()
    .describe('Only while the room is split. Then `current`, `round` and `speakerId` are those of table 1.'),
  tableNames: z
    .array(z.string())
    .readonly()
    .exactOptional()
    .describe('The tables’ names, from table 1; an empty one means none. Missing if no table was ever named.'),
  counts: z.strictObject({
    people: count,
    guests: count,
    hands: count,
    topics: count,
    text: count.describe('The length of all texts on the board, including hidden ones.'),
    withheld: count.exactOptional().describe('With `notesWithheld`: how many notes the board has, if any.'),
  }),
  topics: z.array(topic).describe('In the order in which they are shown.'),
  lines: z.array(line).describe('The notes of all topics.'),
  closing: z.array(takeaway).exactOptional().describe('The takeaways of the closing round. Missing if there are none.'),
  notesWithheld: z
    .boolean()
    .describe('Whether `lines` is empty and `closing` is missing because this viewer may not read the private notes.'),
  people: z.array(person),
  acts: z.array(act).describe('The moderator log, oldest first.'),
  undoable: id.nullable().describe('The entry of the moderator log that can be undone now.'),
  ratings: ratings.describe('The ratings of the meeting, on a closed board.'),
  removed: z.array(person).describe('The participants who were removed from the board. Only for moderators.'),
})
type BrowserLists = { topics: TopicView[]; lines: LineView[]; closing?: TakeawayView[] }
/** What all viewers of one kind see. Its lists also allow the fields that only the browser sets. */
export type BoardView = Omit<z.infer<typeof boardView>, keyof BrowserLists> & BrowserLists

const ownHidden = z.union([z.strictObject(topicText), z.strictObject({ id, text: z.string() })])
/** A participant's own topic or line that a moderator has hidden. */
export type OwnHidden = z.infer<typeof ownHidden>

const ownSecret = z.strictObject(topicText)
/** A participant's own topic that other participants may not read yet. */
export type OwnSecret = z.infer<typeof ownSecret>

const me = z.strictObject({
  id,
  name: z.string(),
  guest: z.boolean().describe('True for a client that joined with a name or a `joinToken`, and isn’t signed in.'),
  hasBoardName: flag.describe('Their name was changed for this board, so they can change it when signed in, too.'),
  moderator: z.boolean(),
  removed: z.boolean(),
  votes: z.array(id).describe('A topic id for each of their votes, in order of `position`.'),
  votesMoved: flag.describe('This guest’s votes moved to the person who confirmed their RSVP. They get no new ones.'),
  votesLeft: count.describe('Votes on discussed or hidden topics can be used again.'),
  released: z
    .array(z.strictObject({ topicId: id, intoId: id, votes: count }))
    .describe('The votes that they got back when topics were merged.'),
  done: z.boolean().describe('Whether they have said that they are done voting.'),
  topicsLeft: count,
  linesLeft: count,
  topics: z.array(id).describe('Their own topics, in order of `position`.'),
  thumb: z.enum(['up', 'sideways', 'down']).nullable(),
  tookPart: flag.describe(
    'They were checked in, or joined or used the board during the meeting. The closed board asks only them and moderators to rate it.',
  ),
  rating: z.int().min(1).max(5).nullable().describe('Their rating of the meeting.'),
  ratedElsewhere: flag.describe('They rated it in another browser, and aren’t signed in here, so `rating` is null.'),
  takeaway: z.strictObject({ id, text: z.string() }).exactOptional().describe('Their takeaway of the closing round.'),
  code: z
    .string()
    .exactOptional()
    .describe(
      'The secret code of the room’s link. For moderators, and for those who would read private notes, unless the board requires it for joining. On a site for members only, only in that case.',
    ),
  hidden: z
    .array(ownHidden)
    .exactOptional()
    .describe('Their own texts that a moderator has hidden, if any. Missing for moderators, who see all texts.'),
  secrets: z
    .array(ownSecret)
    .exactOptional()
    .describe('Their own topics that others may not read yet, if any. Missing for moderators, who see all texts.'),
  lines: z
    .array(line)
    .exactOptional()
    .describe(
      'Their own notes on a closed board whose notes are withheld from them, so that they can take those back.',
    ),
  unnamed: z
    .array(id)
    .exactOptional()
    .describe('Under the Chatham House Rule: their own notes, and the topics that they offered to introduce.'),
})
/** A participant's private view: what only they see, such as their own votes. No other view depends on it. */
export type Me = z.infer<typeof me>

export const boardPage = boardView
  .extend({
    me: me.nullable().describe('What only this participant sees. Null before they have joined.'),
    kind: z.enum(['public', 'participant', 'moderator']).describe('Which view of the board this is.'),
    present: count.describe('How many participants are connected.'),
    inRoom: count
      .exactOptional()
      .describe(
        'Until the board closes: how many participants votes wait for. Locked phones count, and during voting so does everyone who is `done`. In the stream, a `presence` event without it leaves it unchanged.',
      ),
    here: z.array(id).describe('Those of `people` who are connected. Empty in the public view.'),
    onCall: z
      .array(id)
      .exactOptional()
      .describe(
        'At a hybrid event: those of `people` who were checked in by their link to the call. Only for organizers and the event’s moderators, and never in the stream.',
      ),
    absent: z
      .array(id)
      .exactOptional()
      .describe(
        'Those of `people` who are not connected, except who took part in person. Left out if there are none. At a hybrid event only for those who get `onCall`. Never in the stream.',
      ),
    now: instant.describe('The server’s time, in milliseconds since 1970.'),
    going: z.boolean().describe('Whether this viewer has a confirmed RSVP.'),
    checkedIn: z.boolean().describe('Whether this viewer was checked in, which lets them join the closed board.'),
    joinCode: z.string().nullable(),
  })
  .meta({ id: 'Board' })
/** A board as one viewer sees it. */
export type BoardPage = BoardView & Omit<z.infer<typeof boardPage>, keyof BoardView>

const earlierMeeting = z.strictObject({
  title: z.string(),
  slug: z.string(),
  date: z.iso.date(),
  votes: count.describe('The votes that the topic had at that meeting.'),
  notes: z.boolean().describe('Whether that meeting has notes.'),
})

const carriedTopic = z.strictObject({
  boardId: id,
  topicId: id,
  title: z.string().exactOptional().describe('Its first title. Missing if a moderator has hidden it on either board.'),
  by: z.string().exactOptional().describe('The name of the person who first proposed it, if this viewer may know.'),
  guest: flag,
  anonymous: flag,
  meetings: z.array(earlierMeeting).describe('The meetings at which it was not discussed, oldest first.'),
})
/** Who first proposed a topic, and the meetings at which it was not discussed. */
export type Origin = Omit<z.infer<typeof carriedTopic>, 'boardId' | 'topicId'>

const earlierTopic = carriedTopic.extend({
  title: z.string().describe('Its current title.'),
  details: z.string(),
  mine: flag.describe('This viewer is its author.'),
})
/** A topic of an earlier board that can be carried over. */
export type EarlierTopic = z.infer<typeof earlierTopic>

export const earlierTopics = z.strictObject({
  waiting: z.array(earlierTopic),
  carried: z.array(carriedTopic),
  reading: z
    .strictObject({ id, title: z.string(), path: z.string() })
    .optional()
    .describe('The event’s reading. Send `propose` with this `id` and `title`, unless a topic has that id.'),
})
/** What one viewer sees of earlier boards: topics that can be carried over, and the origin of topics that were. */
export type Earlier = z.infer<typeof earlierTopics>
