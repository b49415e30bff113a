import type { Act, Deputy, Id, UndoData } from '#lib/board/model/state'

/**
 * Reassigns a guest's votes in the undo data to the member, after the guest has signed in. Drops them if the member did
 * not take over the guest's ballot, or has votes in the same log entry, since each person has one ballot.
 */
export function reassignGuestInUndo(
  acts: ReadonlyMap<Id, Act>,
  guestId: Id,
  memberId: Id | null,
): ReadonlyMap<Id, Act> {
  const about = ({ path: [key, id], from, to }: Place) =>
    (key === 'ballots' && id === guestId) || (key === 'merged' && (has(from, guestId) || has(to, guestId)))
  const kept = (act: Act) => (act.undo?.some(about) ? { ...act, undo: without(act.undo, guestId, memberId) } : act)
  return new Map([...acts].map(([id, act]) => [id, kept(act)]))
}

/** Removes a departed person's roles and raised hand from the undo data, so that undo does not restore them. */
export function dropDepartedFromUndo(acts: ReadonlyMap<Id, Act>, id: Id): ReadonlyMap<Id, Act> {
  return keptExcept(dropHandAndFloorFromUndo(acts, id), ({ path: [key, of, field = ''], from }) => {
    if (key === 'deputy') return (from as Deputy | null)?.id === id
    return key === 'participants' && of === id && ['removedAt', 'moderates'].includes(field)
  })
}

/** Removes a participant's raised hand and speaker role from the undo data, after they have left their table. */
export function dropHandAndFloorFromUndo(acts: ReadonlyMap<Id, Act>, id: Id): ReadonlyMap<Id, Act> {
  return keptExcept(acts, ({ path, from }) =>
    path.at(-1) === 'speakerId' ? from === id : path[1] === id && path[2] === 'handAt',
  )
}

function keptExcept(acts: ReadonlyMap<Id, Act>, about: (place: Place) => boolean): ReadonlyMap<Id, Act> {
  const kept = (act: Act) => (act.undo?.some(about) ? { ...act, undo: act.undo.filter((place) => !about(place)) } : act)
  return new Map([...acts].map(([actId, act]) => [actId, kept(act)]))
}

type Place = UndoData[number]
type People = [Id, unknown][]

const has = (people: unknown, id: Id) => (people as People | null)?.some(([one]) => one === id) ?? false

function without(undo: UndoData, guestId: Id, memberId: Id | null): UndoData {
  const ballotOf = (id: Id | null) => (place: Place) => place.path[0] === 'ballots' && place.path[1] === id
  const others = undo.filter((place) => !ballotOf(guestId)(place))
  if (memberId === null) return others
  const kept = undo.some(ballotOf(memberId)) ? others : undo
  return kept.map((place) => {
    if (ballotOf(guestId)(place)) return { ...place, path: ['ballots', memberId] }
    return place.path[0] === 'merged' ? { ...place, from: renamed(place.from), to: renamed(place.to) } : place
  })

  function renamed(people: unknown): unknown {
    if (!has(people, guestId)) return people
    const rest = (people as People).filter(([id]) => id !== memberId)
    return rest.map(([id, went]) => [id === guestId ? memberId : id, went])
  }
}
