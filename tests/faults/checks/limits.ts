import { applyEvents } from '#domains/board/decide/decide'
import type { LoggedEvent } from '#domains/board/model/board-events'
import { type Board, findTopic, type Id, votesSpent } from '#domains/board/model/state'
import { BOARD_LIMITS, boardSizeOf, participantLimitsOf } from '#domains/board/rules/limits'
import type { LogLine } from '#tests/faults/history'
import type { Person } from '#tests/faults/people'
import { withEmptyTexts } from '#tests/support/board/logged-events'

/** A person who joined as a guest and later signed in. */
type Both = Pick<Person, 'guestId' | 'personId'>

/**
 * Replays the log and checks the limits at every version: votes per person and topic, also on paper;
 * no votes of removed participants; and the capacity of the board and of each participant.
 * @param turned - guests who signed in: once merged into one participant, they have the votes of one
 */
export function limitsHold(start: Board, log: readonly LogLine[], turned: readonly Both[] = []): string[] {
  let board = start
  const breaches: string[] = []
  const forgotten = new Set<Id>()
  for (const { events, at, version, type } of log) {
    board = applyEvents(board, events.map(withEmptyTexts), at)
    for (const id of leftWithVotes(events, board)) forgotten.add(id)
    const found = [...limitsOf(board, forgotten), ...turned.flatMap((both) => overspent(board, both))]
    breaches.push(...found.map((what) => `after ${type} at version ${version}: ${what}`))
  }
  return breaches
}

/** Who leaves by these events but keeps their votes: deleted accounts, and guests who are merged once the result is final. */
export function leftWithVotes(events: readonly LoggedEvent[], { stage }: Board): Id[] {
  return events.flatMap((event) => {
    if (event.type === 'participant-forgotten') return [event.participantId]
    return event.type === 'guest-merged' && stage === 'closed' ? [event.guestId] : []
  })
}

/**
 * The violated limits of a board.
 * @param forgotten - all who `leftWithVotes`; the log has no names to recognize them by
 */
export function limitsOf(board: Board, forgotten: ReadonlySet<Id>): string[] {
  return [...ballotsOf(board), ...leftBy(board, forgotten), ...paperOf(board), ...holdingsOf(board)]
}

function ballotsOf(board: Board): string[] {
  const { votesEach, stacking, selfVotes } = board.settings
  const breaches: string[] = []
  for (const [id, ballot] of board.ballots) {
    const spent = votesSpent(board, id)
    if (spent > votesEach) breaches.push(`${id} has spent ${spent} votes of ${votesEach}`)
    for (const [topicId, votes] of ballot) {
      const topic = findTopic(board, topicId)
      if (votes > 1 && !stacking) breaches.push(`${id} has ${votes} votes on ${topicId}, where one is allowed`)
      // An anonymous topic keeps votes of its author that came from a merged topic or from a guest who signed in: dropping
      // them would reveal the author.
      const own = topic?.authorId === id && !topic.anonymous
      if (own && !selfVotes) breaches.push(`${id} has voted for a topic of their own, ${topicId}`)
    }
  }
  return breaches
}

/** Removed participants who still have votes. */
function leftBy({ participants, ballots }: Board, forgotten: ReadonlySet<Id>): string[] {
  const gone = [...ballots.keys()].filter((id) => participants.get(id)?.removedAt !== null && !forgotten.has(id))
  return gone.map((id) => `${id} is off the board and has votes`)
}

function paperOf({ topics, settings, paperVoters }: Board): string[] {
  const { votesEach, stacking } = settings
  const counted = [...topics.values()].filter(({ status }) => !['removed', 'merged', 'discussed'].includes(status))
  const all = counted.reduce((sum, { paperVotes }) => sum + paperVotes, 0)
  const most = stacking ? paperVoters * votesEach : paperVoters
  return [
    ...(all > paperVoters * votesEach ? [`${paperVoters} people by hand have ${all} votes of ${votesEach} each`] : []),
    ...counted
      .filter(({ paperVotes }) => paperVotes > most)
      .map(({ id, paperVotes }) => `${paperVoters} people by hand have ${paperVotes} votes on ${id}`),
  ]
}

/**
 * Moderators have the highest limits, but only the site knows who they are. So members are checked against those, and guests
 * against their own.
 */
function holdingsOf(board: Board): string[] {
  const { participants } = board
  const persons = [...participants.values()].flatMap(({ personId }) => personId ?? [])
  const breaches = new Set(persons).size === persons.length ? [] : ['a person is two participants']
  const shown = boardSizeOf(board)
  for (const what of ['topics', 'lines'] as const) {
    if (shown[what] > BOARD_LIMITS[what]) breaches.push(`the board shows ${shown[what]} ${what}`)
    const authors: Id[] = [...board[what].values()].map(({ authorId }) => authorId)
    for (const [id, { length }] of Map.groupBy(authors, (id) => id)) {
      const guest = participants.get(id)?.personId === null
      const most = participantLimitsOf({ moderator: !guest, guest })[what]
      if (length > most) breaches.push(`${id} has ${length} ${what} of ${most}`)
    }
  }
  return breaches
}

/** Until the site knows that guest and member are the same person, they count as two participants with separate votes. */
function overspent(board: Board, { guestId, personId }: Both): string[] {
  const mine = [...board.participants.values()].filter((one) => one.id === guestId || one.personId === personId)
  if (mine.filter(({ removedAt }) => removedAt === null).length !== 1) return []
  if (!mine.some((one) => one.personId === personId)) return []
  const spent = mine.reduce((sum, { id }) => sum + votesSpent(board, id), 0)
  const { votesEach } = board.settings
  return spent > votesEach ? [`guest ${guestId}, who signed in, has spent ${spent} votes of ${votesEach}`] : []
}
