import type { Id } from '#domains/board/model/state'
import { disambiguateGuestName } from '#domains/board/view/duplicate-names'
import type { BoardView, LineView, PersonView, TopicView } from '#domains/board/view/view'

/** Maps for looking up a board's topics, people and notes by id. Unchanged objects are reused, to avoid re-renders. */
export type BoardIndex = {
  topics: ReadonlyMap<Id, TopicView>
  /** The participants by id, with display names that tell a guest apart from a member of the same name. */
  people: ReadonlyMap<Id, PersonView>
  linesOf: ReadonlyMap<Id, readonly LineView[]>
}

/** Builds the lookup maps for a board view. Reuses the maps of the `last` index whose data has not changed. */
export function buildBoardLookupMaps(view: BoardView, last?: { view: BoardView; index: BoardIndex }): BoardIndex {
  const topics = last?.view.topics === view.topics ? last.index.topics : indexById(view.topics)
  const people =
    last?.view.people === view.people
      ? last.index.people
      : indexById(view.people.map((person) => withDisplayName(person, view)))
  const linesOf =
    last?.view.lines === view.lines ? last.index.linesOf : groupLinesByTopic(view.lines, last?.index.linesOf)
  return { topics, people, linesOf }
}

function withDisplayName(person: PersonView, { people }: BoardView): PersonView {
  const name = disambiguateGuestName(person, people)
  return name === person.name ? person : { ...person, name }
}

function indexById<T extends { id: Id }>(items: readonly T[]): ReadonlyMap<Id, T> {
  return new Map(items.map((item) => [item.id, item]))
}

function groupLinesByTopic(lines: readonly LineView[], last?: BoardIndex['linesOf']): BoardIndex['linesOf'] {
  const groups = new Map<Id, LineView[]>()
  for (const line of lines) {
    const group = groups.get(line.topicId)
    if (group) group.push(line)
    else groups.set(line.topicId, [line])
  }
  for (const [topicId, group] of groups) {
    const known = last?.get(topicId)
    if (known && haveSameItems(known, group)) groups.set(topicId, known as LineView[])
  }
  return groups
}

export function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, at) => item === b[at])
}

export function hasSameJson(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
