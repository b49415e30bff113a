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

// The normalized name of each person, cached because a page asks after every change.
const normalizedNames = new WeakMap<Named, string>()

/** Whether someone else among `people` shows this participant's name. */
export function hasNamesake(me: { id: string; name: string }, people: readonly (Named & { id: string })[]): boolean {
  const own = normalizeName(me.name)
  return people.some((one) => {
    if (!normalizedNames.has(one)) normalizedNames.set(one, normalizeName(one.name))
    return one.id !== me.id && !one.hidden && normalizedNames.get(one) === own
  })
}
