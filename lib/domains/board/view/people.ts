import {
  type Board,
  type Id,
  isAuthorShown,
  isRemovedByModerator,
  type Participant,
  type Topic,
} from '#domains/board/model/state'
import { tableNumberOf } from '#domains/board/model/tables'
import { seesNotes, takesPartAsOnlooker, type ViewKind } from '#domains/board/rules/policy'
import { siteLanguage } from '#lib/language'
import { byName } from '#lib/text/unicode'
import { maskIfHidden } from './hidden-texts.ts'
import type { PersonView } from './schemas.ts'

type People = {
  people: PersonView[]
  removed: PersonView[]
  counts: { people: number; guests: number; hands: number }
  done: number
}

// Caches the lists of people for each set of participants, which most commands don't change. Two successive views then
// share the same list object, and `diffViews` can skip it.
const cache = new WeakMap<Board['participants'], Partial<Record<string, People>>>()

/** The participants as one kind of viewer sees them. If `seated` is true, includes the table that each one chose. */
export function viewPeople(board: Board, kind: ViewKind, seated: boolean): People {
  const { participants, settings } = board
  const omitted = settings.chathamHouse ? [] : findUnnamedEarlyAuthors(board, kind)

  const views = cache.get(participants) ?? {}
  cache.set(participants, views)
  const key = `${kind} ${seated} ${settings.chathamHouse} ${settings.notesHidden} ${board.deputy?.id} ${siteLanguage()} ${omitted}`
  views[key] ??= withWaitingMarked(
    settings.chathamHouse
      ? peopleUnderChathamHouse([...participants.values()], kind, seated)
      : peopleExcept(omitted, [...participants.values()], kind, seated),
    board,
    kind,
  )
  return views[key]
}

/** Only those who can let people in learn who waits, and only moderators who was turned down. */
function withWaitingMarked(shown: People, board: Board, kind: ViewKind): People {
  if (!seesNotes(board, kind)) return shown

  const people = shown.people.map((person): PersonView => {
    const participant = board.participants.get(person.id)
    if (!participant || !takesPartAsOnlooker(board, participant)) return person
    if (!participant.turnedDown) return { ...person, waits: true }

    return kind === 'moderator' ? { ...person, turnedDown: true } : person
  })
  return { ...shown, people }
}

/**
 * Those who joined before the meeting only by writing a topic, haven't come or voted since, and whose name nothing on the
 * board shows. In any phase, listing them would reveal who wrote an anonymous topic.
 */
function findUnnamedEarlyAuthors(board: Board, kind: ViewKind): Id[] {
  const unlisted = [...board.participants.values()].filter(
    (one) => !isAlwaysListed(one) && !one.attended && one.removedAt === null && !board.ballots.has(one.id),
  )
  if (unlisted.length === 0) return []

  const topics = [...board.topics.values()]
  const showsAuthor = (topic: Topic) => (kind === 'moderator' ? !topic.anonymous : isAuthorShown(board, topic))
  const named = new Set([
    ...topics.filter(showsAuthor).map(({ authorId }) => authorId),
    ...topics.map(({ introducerId }) => introducerId),
    ...[...board.lines.values()].flatMap(({ authorId, ownerId }) => [authorId, ownerId]),
  ])
  return unlisted.map(({ id }) => id).filter((id) => !named.has(id))
}

/** Whether a participant has opened the board, or has a part for which others must see their name. */
function isAlwaysListed({ listed, moderates, handAt, spoke }: Participant): boolean {
  return listed || moderates || handAt !== null || spoke > 0
}

/** `done` counts the omitted too, since `countPeopleInRoom` does. */
function peopleExcept(omitted: readonly Id[], all: readonly Participant[], kind: ViewKind, seated: boolean): People {
  const shown = all.filter(({ id }) => !omitted.includes(id))
  return { ...buildParticipantViews(shown, kind, seated), done: countDone(all) }
}

function countDone(participants: readonly Participant[]): number {
  return participants.filter(({ done, removedAt }) => done && removedAt === null).length
}

/**
 * The list of people under the Chatham House Rule, which must not reveal who proposed a topic. Proposing a topic also
 * joins the board, so the list leaves out people who never opened the board, and is sorted by name, not by joining
 * time.
 */
function peopleUnderChathamHouse(participants: readonly Participant[], kind: ViewKind, seated: boolean): People {
  const shown = participants.filter(isAlwaysListed)
  const { people, removed, ...counts } = buildParticipantViews(shown, kind, seated)
  return { ...counts, people: people.toSorted(byName), removed: removed.toSorted(byName) }
}

function buildParticipantViews(participants: readonly Participant[], kind: ViewKind, seated: boolean): People {
  const people = participants.filter((participant) => participant.removedAt === null)
  const removed = participants.filter(isRemovedByModerator)
  const hands = raisedHandQueuePositionsOf(people)
  const names = kind === 'public' ? null : numberDuplicateNames(participants)
  const shown = ({ id, name, personId, hidden, moderates, table }: Participant): PersonView => {
    const hand = hands.get(id) ?? 0
    const person = {
      id,
      name: names?.get(id) ?? name,
      guest: personId === null,
      ...(moderates && { moderates }),
      ...(hand > 0 && { hand }),
      ...(seated && table !== null && { table }),
    }
    return maskIfHidden(person, hidden, kind === 'moderator')
  }
  const guests = people.filter((participant) => participant.personId === null)
  return {
    people: kind === 'public' ? [] : people.map(shown),
    removed: kind === 'moderator' ? removed.map(shown) : [],
    counts: { people: people.length, guests: guests.length, hands: hands.size },
    done: countDone(people),
  }
}

/** The second Ana is "Ana (2)", even after the first is removed. Guests and members are numbered separately. */
function numberDuplicateNames(participants: readonly Participant[]): ReadonlyMap<Id, string> {
  const names = new Map<Id, string>()
  const counts = new Map<string, number>()
  for (const { id, name, personId, hidden } of participants) {
    // Skips hidden names, since a suffix like "(2)" would reveal what the hidden name is.
    if (hidden || !name) continue
    const alike = `${personId === null} ${name.toLocaleLowerCase('en')}`
    const count = (counts.get(alike) ?? 0) + 1
    counts.set(alike, count)
    if (count > 1) names.set(id, `${name} (${count})`)
  }
  return names
}

/** Each raised hand's place at its table: people who have not spoken come first, then those who have waited longest. */
function raisedHandQueuePositionsOf(people: readonly Participant[]): ReadonlyMap<Id, number> {
  const up = people
    .filter(({ handAt }) => handAt !== null)
    .toSorted((a, b) => a.spoke - b.spoke || (a.handAt ?? 0) - (b.handAt ?? 0))
  return new Map(
    up.map((one, at) => [
      one.id,
      up.slice(0, at + 1).filter((other) => tableNumberOf(other) === tableNumberOf(one)).length,
    ]),
  )
}
