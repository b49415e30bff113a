import type { Act, Deputy, Id, UndoData } from '#domains/board/model/state'

/**
 * After a guest has signed in, moves their votes in the undo data to the member. A person has only one ballot, so the
 * votes are dropped instead if the member didn't get the guest's ballot, or has votes in the same log entry.
 */
export function moveGuestVotesInUndoData(
  acts: ReadonlyMap<Id, Act>,
  guestId: Id,
  memberId: Id | null,
): ReadonlyMap<Id, Act> {
  const matches = ({ path: [key, id], from, to }: FieldChange) =>
    (key === 'ballots' && id === guestId) ||
    (key === 'merged' && (includesParticipant(from, guestId) || includesParticipant(to, guestId)))
  const kept = (act: Act) =>
    act.undo?.some(matches) ? { ...act, undo: reassignVotes(act.undo, guestId, memberId) } : act
  return new Map([...acts].map(([id, act]) => [id, kept(act)]))
}

/** Removes a departed person's roles and raised hand from the undo data, so that undo does not restore them. */
export function removeRolesFromUndoData(acts: ReadonlyMap<Id, Act>, id: Id): ReadonlyMap<Id, Act> {
  return removeUndoChanges(removeHandAndSpeakerFromUndo(acts, id), ({ path: [key, of, field = ''], from }) => {
    if (key === 'deputy') return (from as Deputy | null)?.id === id
    return key === 'participants' && of === id && ['removedAt', 'moderates'].includes(field)
  })
}

/** Removes a participant's raised hand and speaker role from the undo data, after they have left their table. */
export function removeHandAndSpeakerFromUndo(acts: ReadonlyMap<Id, Act>, id: Id): ReadonlyMap<Id, Act> {
  return removeUndoChanges(acts, ({ path, from }) =>
    path.at(-1) === 'speakerId' ? from === id : path[1] === id && path[2] === 'handAt',
  )
}

function removeUndoChanges(
  acts: ReadonlyMap<Id, Act>,
  matches: (change: FieldChange) => boolean,
): ReadonlyMap<Id, Act> {
  const kept = (act: Act) =>
    act.undo?.some(matches) ? { ...act, undo: act.undo.filter((change) => !matches(change)) } : act
  return new Map([...acts].map(([actId, act]) => [actId, kept(act)]))
}

type FieldChange = UndoData[number]
type People = [Id, unknown][]

const includesParticipant = (people: unknown, id: Id) => (people as People | null)?.some(([one]) => one === id) ?? false

function reassignVotes(undo: UndoData, guestId: Id, memberId: Id | null): UndoData {
  const ballotOf = (id: Id | null) => (change: FieldChange) => change.path[0] === 'ballots' && change.path[1] === id
  const others = undo.filter((change) => !ballotOf(guestId)(change))
  if (memberId === null) return others
  const kept = undo.some(ballotOf(memberId)) ? others : undo
  return kept.map((change) => {
    if (ballotOf(guestId)(change)) return { ...change, path: ['ballots', memberId] }
    return change.path[0] === 'merged'
      ? { ...change, from: withMemberId(change.from), to: withMemberId(change.to) }
      : change
  })

  function withMemberId(people: unknown): unknown {
    if (!includesParticipant(people, guestId)) return people
    const rest = (people as People).filter(([id]) => id !== memberId)
    return rest.map(([id, went]) => [id === guestId ? memberId : id, went])
  }
}
