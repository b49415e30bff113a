import { applyEvents, decide } from '#domains/board/decide/decide'
import { evolveWithHiddenVotes } from '#domains/board/decide/hidden-votes'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  findClosingTakeaway,
  type Id,
  type Instant,
  type LineKind,
  newBoard,
  type Settings,
  votesSpent,
} from '#domains/board/model/state'
import { tableNumberOf, tableNumbers, tableStateOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { openTopicIdsOf } from '#domains/board/model/topic-order'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

type WithoutId<C> = C extends unknown ? Omit<C, 'id'> : never

export type SimulatedCommand = WithoutId<BoardCommand>

export const practiceModeratorId: Id = practiceIdOf(0)

// Not translated: people's names.
const names = ['Ada', 'Ben', 'Chidi', 'Dora', 'Emre', 'Fatima', 'Goran']

/** The simulated participants, in the order in which they joined. */
export const simulatedIds: readonly Id[] = names.map((_, at) => practiceIdOf(at + 1))

/** The timeboxes in seconds. The first is short, so that a visitor sees a thumb vote within half a minute. */
const ladder = [20, 60, 60]
/** Simulated people stop adding at this many topics on the board, and this many notes under a topic. */
const maxTopics = 9
const maxLines = 3
const maxTopicsEach = 2

type Note = readonly [LineKind, string]

/** The topics that the board starts with, and what people write under them. */
const firstTopics = perLanguage((): readonly { title: string; details: string; notes: readonly Note[] }[] => [
  {
    title: t('Our backups have never been restored'),
    details: t('Who has tried it, and what did it cost?'),
    notes: [
      ['note', t('Two of us restore every month, the others never did.')],
      ['takeaway', t('A backup counts once someone has restored it.')],
      ['action', t('Share the checklist for a restore drill.')],
    ],
  },
  {
    title: t('Retries that made it worse'),
    details: t('Ours brought the whole night down. How do you limit yours?'),
    notes: [
      ['note', t('A budget for retries helped more than a longer wait between them.')],
      ['takeaway', t('Retry in one layer only.')],
    ],
  },
  {
    title: t('How small can an on-call rotation be?'),
    details: '',
    notes: [
      ['note', t('With fewer than five people, no one gets a real break.')],
      ['takeaway', t('The people who get woken up decide what wakes them.')],
    ],
  },
  {
    title: t('Living with clocks that disagree'),
    details: t('Two machines, four seconds apart, one audit.'),
    notes: [
      ['note', t('We only noticed when a reply came before its request.')],
      ['takeaway', t('Order by a counter, and keep timestamps for people.')],
    ],
  },
  {
    title: t('What a new colleague should read first'),
    details: '',
    notes: [
      ['takeaway', t('Three incident reports teach more than the wiki.')],
      ['action', t('Collect what everyone read first.')],
    ],
  },
])

/** The topics that people propose while the visitor watches. */
const laterTopics = perLanguage(
  () =>
    [
      [t('When is a queue the wrong answer?'), ''],
      [t('The incident that taught you most'), ''],
      [t('Tests that cut the network'), t('Worth the trouble outside of database vendors?')],
      [t('Is eventual consistency an excuse?'), ''],
      [t('Measuring what users feel'), ''],
      [t('Saying no to one more service'), ''],
      [t('Paper notes in a remote team'), ''],
    ] as const,
)

/** Notes that fit under any topic. */
const generalNotes = perLanguage((): readonly Note[] => [
  ['note', t('Half of us have run into this.')],
  ['takeaway', t('Start with the question that a user would ask.')],
  ['note', t('It depends on the size of the team.')],
  ['decision', t('We look at this again next month.')],
  ['takeaway', t('Try the small version first.')],
])

const takeaways = perLanguage(() => [
  t('I’ll restore one of our backups this week.'),
  t('We aren’t the only team with this problem.'),
  t('Ask who gets woken up before adding an alert.'),
  t('Five minutes are enough for more than I thought.'),
  t('A retry is more load at the worst moment.'),
])

/** A UUID that is the same on every practice board (version 8 of RFC 9562). */
function practiceIdOf(number: number): Id {
  return `00000000-0000-8000-8000-${String(number).padStart(12, '0')}`
}

/** A board for a moderator to practice on: everyone has joined, the first topics are there, and timeboxes are short. */
export function newPracticeBoard(name: string, settings: Settings, now: Instant): Board {
  const board = newBoard({ ...settings, ladder, admission: 'guests' }, now)
  const everybody = [
    [practiceModeratorId, name] as const,
    ...simulatedIds.map((id, at) => [id, names[at] ?? ''] as const),
  ]
  const joined = everybody.map(([id, given]) => {
    const personId = isGuest(id) ? null : id
    return { type: 'joined' as const, participantId: id, personId, name: given, at: now }
  })
  return withFirstTopics(joined.reduce<Board>(evolveWithHiddenVotes, board), now)
}

/**
 * Proposes the first topics, and votes early if the settings allow it. The result is deterministic, so that the server
 * and the browser render the same board.
 */
function withFirstTopics(empty: Board, now: Instant): Board {
  let board = empty
  let lastId = simulatedIds.length
  const run = (by: Id, command: SimulatedCommand) => {
    const id = practiceIdOf(++lastId)
    const decided = decide(board, { id, ...command } as BoardCommand, { id: by, moderator: false }, now)
    if (decided.ok) board = applyEvents(board, decided.value, now)
  }
  for (const [at, { title, details }] of firstTopics().entries())
    run(simulatedIds[at] ?? '', { type: 'propose', title, details })
  for (const [at, id] of simulatedIds.toReversed().entries()) {
    const vote = simulateVoting(board, id, () => at / simulatedIds.length)
    if (vote) run(id, vote)
  }
  return board
}

const isGuest = (id: Id) => simulatedIds.indexOf(id) % 4 === 3

/** A simulated participant's next command, which may be refused, or null to wait. `random` is like `Math.random`. */
export function nextSimulatedCommand(board: Board, id: Id, random: () => number): SimulatedCommand | null {
  const me = board.participants.get(id)
  if (!me || me.removedAt !== null) return null
  if (board.stage === 'closed') return simulateTakeawayOrRating(board, id, random)
  if (board.tableCount > 1 && me.table === null) return { type: 'sit', table: emptiestTable(board) }
  if (board.phase === 'discussing')
    return simulateStartOrFinishTopic(board, tableNumberOf(me)) ?? simulateDiscussion(board, id, random)
  const wantsToVote = board.voting && (board.phase === 'voting' || random() < 0.3)
  return wantsToVote ? simulateVoting(board, id, random) : simulateTopicProposal(board, id, random)
}

function pickRandom<T>(from: readonly T[], random: () => number): T | undefined {
  return from[Math.floor(random() * from.length)]
}

function simulateTakeawayOrRating(board: Board, id: Id, random: () => number): SimulatedCommand | null {
  const text = takeaways()[simulatedIds.indexOf(id)]
  if (text && !findClosingTakeaway(board, id)) return { type: 'set-takeaway', text }
  return board.participants.get(id)?.rating === null ? { type: 'rate', value: 3 + Math.floor(random() * 3) } : null
}

function simulateTopicProposal(board: Board, id: Id, random: () => number): SimulatedCommand | null {
  if (!board.proposing || board.topics.size >= maxTopics) return null
  const known = new Set([...board.topics.values()].map(({ title }) => title))
  const topic = pickRandom(
    laterTopics().filter(([title]) => !known.has(title)),
    random,
  )
  const mine = [...board.topics.values()].filter(({ authorId }) => authorId === id)
  if (!topic || mine.length >= maxTopicsEach) return null
  const [title, details] = topic
  return { type: 'propose', title, details, ...(random() < 0.15 && { anonymous: true as const }) }
}

function simulateVoting(board: Board, id: Id, random: () => number): SimulatedCommand | null {
  const me = board.participants.get(id)
  if (votesSpent(board, id) >= board.settings.votesEach) return me?.done ? null : { type: 'set-done', done: true }
  const given = board.ballots.get(id)
  const open = [...board.topics.values()].filter(({ status }) => status === 'open')
  const left = open.filter((topic) => board.settings.stacking || !given?.has(topic.id))
  // Prefers the first topics, so that the vote counts differ.
  const topic = pickRandom(left, () => random() * random())
  return topic ? { type: 'vote', topicId: topic.id } : null
}

const peopleAt = (board: Board, table: number) => [...board.participants.values()].filter((one) => one.table === table)

function emptiestTable(board: Board): number {
  return tableNumbers(board).toSorted((a, b) => peopleAt(board, a).length - peopleAt(board, b).length)[0] ?? 1
}

/** Starts or finishes a topic at a simulated table. Null if neither is due, or if the moderator sits there. */
function simulateStartOrFinishTopic(board: Board, table: number): SimulatedCommand | null {
  if (table === tableNumberOf(board.participants.get(practiceModeratorId))) return null
  const { current } = tableStateOf(board, table)
  const round = thumbVoteAtTable(board, table)
  if (current) {
    const waits = round && round.actsAt === null && (round.closedAt !== null || round.endsAt === null)
    return waits ? { type: 'finish-topic', timeboxId: current.timebox.id } : null
  }
  // Takes the second open topic, so that the first is left for the user who practices moderating.
  const [, topicId] = openTopicIdsOf(board)
  return topicId ? { type: 'start-topic', topicId, table } : null
}

function simulateDiscussion(board: Board, id: Id, random: () => number): SimulatedCommand | null {
  const table = tableNumberOf(board.participants.get(id))
  const { current } = tableStateOf(board, table)
  if (!current) return null
  const round = thumbVoteAtTable(board, table)
  if (round) {
    if (round.closedAt !== null || round.thumbs.has(id)) return simulateMissingTakeaway(board, table, random)
    if (random() < 0.1) return null
    const value = random()
    const { id: timeboxId } = current.timebox
    return { type: 'thumb', timeboxId, value: value < 0.45 ? 'up' : value < 0.7 ? 'sideways' : 'down' }
  }
  const under = [...board.lines.values()].filter(({ topicId }) => topicId === current.topicId)
  const chance = random()
  if (chance < 0.2 && under.length < maxLines) return simulateNote(board, current.topicId, random)
  const raised = board.participants.get(id)?.handAt != null
  const hands = [...board.participants.values()].filter(
    (one) => one.handAt !== null && tableNumberOf(one) === table,
  ).length
  return chance < 0.3 && !raised && hands < 3
    ? { type: 'raise-hand', topicId: current.topicId, participantId: id }
    : null
}

/**
 * A takeaway for a finished topic that has none. An answer ends the board's question, so simulated people give theirs
 * only once a later topic's time is up.
 */
function simulateMissingTakeaway(board: Board, table: number, random: () => number): SimulatedCommand | null {
  const answeredIds = [...board.lines.values()].filter(isTakeaway).map(({ topicId }) => topicId)
  const lines = [...board.topics.values()]
    .filter((topic) => topic.status === 'discussed' && (topic.table ?? 1) === table && !answeredIds.includes(topic.id))
    .flatMap(({ id }) => unwrittenLinesOf(board, id))

  return pickRandom(lines.filter(isTakeaway), random) ?? null
}

function simulateNote(board: Board, topicId: Id, random: () => number): SimulatedCommand | null {
  const notes = unwrittenLinesOf(board, topicId).filter((line) => !isTakeaway(line))
  return pickRandom(notes, random) ?? null
}

const isTakeaway = ({ kind }: { kind: LineKind }) => kind === 'takeaway'

function unwrittenLinesOf(board: Board, topicId: Id): Extract<SimulatedCommand, { type: 'add-line' }>[] {
  const known = new Set([...board.lines.values()].map(({ text }) => text))
  const notes = firstTopics().find(({ title }) => title === board.topics.get(topicId)?.title)?.notes ?? generalNotes()
  return notes.filter(([, text]) => !known.has(text)).map(([kind, text]) => ({ type: 'add-line', topicId, kind, text }))
}
