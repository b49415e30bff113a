import { t } from '#lib/translation/t'

type Named = { name: string; guest?: boolean | undefined; hidden?: true }

// The members' normalized names, cached per list of people, since every topic card looks them up.
const memberNamesCache = new WeakMap<readonly Named[], ReadonlySet<string>>()

/** Normalizes a name for comparison: lowercases it, and removes spaces and a suffix like the "(2)" in "Ana (2)". */
function normalizeName(name: string): string {
  return name
    .normalize('NFKC')
    .replace(/ \(\d+\)$/, '')
    .replace(/[\s\p{Cf}]+/gu, '')
    .toLowerCase()
}

/** The name to show for someone. Adds "(guest)" only if a guest has the name of a member among `people`. */
export function disambiguateGuestName({ name, guest, hidden }: Named, people: readonly Named[]): string {
  if (!guest || hidden) return name
  const members =
    memberNamesCache.get(people) ??
    new Set(people.filter((one) => !one.guest && !one.hidden).map((one) => normalizeName(one.name)))
  memberNamesCache.set(people, members)
  return members.has(normalizeName(name)) ? t('{name} (guest)', { name }) : name
}

// Cached per person and per list, because a page asks after every change.
const normalizedNames = new WeakMap<Named, string>()
const equalNamesCache = new WeakMap<readonly Named[], ReadonlySet<string>>()

/** The ids of those among `people` whose name someone else shows too. Hidden names are not compared. */
export function idsWithEqualNames(people: readonly (Named & { id: string })[]): ReadonlySet<string> {
  const cached = equalNamesCache.get(people)
  if (cached) return cached

  const firstIdByName = new Map<string, string>()
  const ids = new Set<string>()
  for (const person of people.filter(({ hidden }) => !hidden)) {
    const name = normalizedNames.get(person) ?? normalizeName(person.name)
    normalizedNames.set(person, name)

    const firstId = firstIdByName.get(name)
    if (firstId) ids.add(firstId).add(person.id)
    else firstIdByName.set(name, person.id)
  }

  equalNamesCache.set(people, ids)
  return ids
}
