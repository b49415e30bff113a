type Id = string

/** Compares two maps, with values compared by reference. Returns the new or changed entries, and the removed keys. */
export function diffMaps<V>(before: ReadonlyMap<Id, V>, after: ReadonlyMap<Id, V>): { put: [Id, V][]; gone: Id[] } {
  const [put, gone]: [[Id, V][], Id[]] = [[], []]
  if (before === after) return { put, gone }
  // For speed, these loops don't copy the maps: they run over all participants' ballots after every vote.
  for (const id of after.keys()) if (before.get(id) !== after.get(id)) put.push([id, after.get(id) as V])
  for (const id of before.keys()) if (!after.has(id)) gone.push(id)
  return { put, gone }
}

type Groups = Map<Id | null, unknown[]>

// Cached per map, since the rows are looked up for every connected client.
const groupsByField = { authorId: new WeakMap<object, Groups>(), introducerId: new WeakMap<object, Groups>() }

/** The rows that name a participant in this field, including removed ones. */
export function rowsOfParticipant<Field extends keyof typeof groupsByField, Row extends Record<Field, Id | null>>(
  rows: ReadonlyMap<Id, Row>,
  field: Field,
  participantId: Id,
): readonly Row[] {
  let groups = groupsByField[field].get(rows)
  if (!groups) {
    // Not `Map.groupBy`: the practice board runs this in browsers, and Safari has it only since 17.4.
    groups = new Map()
    for (const row of rows.values()) {
      const group = groups.get(row[field])
      if (group) group.push(row)
      else groups.set(row[field], [row])
    }
    groupsByField[field].set(rows, groups)
  }
  return (groups.get(participantId) ?? []) as Row[]
}

/** The topics or lines that a participant wrote, including removed ones. */
export function rowsOfAuthor<Row extends { authorId: Id }>(rows: ReadonlyMap<Id, Row>, authorId: Id): readonly Row[] {
  return rowsOfParticipant(rows, 'authorId', authorId)
}

export function withEntry<V>(map: ReadonlyMap<Id, V>, id: Id, value: V): ReadonlyMap<Id, V> {
  return new Map(map).set(id, value)
}

/** Removes an entry. Returns the same map if there was none. */
export function withoutEntry<V>(map: ReadonlyMap<Id, V>, id: Id): ReadonlyMap<Id, V> {
  if (!map.has(id)) return map
  const copy = new Map(map)
  copy.delete(id)
  return copy
}

/** Changes some fields of one row. Returns the same map if there is no such row. */
export function withFields<V extends object>(map: ReadonlyMap<Id, V>, id: Id, fields: Partial<V>): ReadonlyMap<Id, V> {
  const row = map.get(id)
  return row ? withEntry(map, id, { ...row, ...fields }) : map
}

export function mapValues<K, V>(rows: ReadonlyMap<K, V>, change: (row: V) => V): ReadonlyMap<K, V> {
  return new Map([...rows].map(([key, row]) => [key, change(row)]))
}
