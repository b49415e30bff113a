import { newId } from '#lib/ids'
import { insertRows, query } from '#tests/support/database/dump'

// Entries in the library of the running test site.

export const freshTag = (): string => `t${newId().slice(0, 8)}`

/** Returns the id of a new resource. */
export async function aResource(change: object): Promise<string> {
  const id = newId()
  const row = { id, slug: id, title: 'Kettles', kind: 'book', line: '', ...change }
  await insertRows(['Resource', row])
  return id
}

/** Adds the talks “Kettle `from`” to “Kettle `to`”. */
export async function addTalks(tag: string, from: number, to = from): Promise<void> {
  const insert = `INSERT INTO "Resource" ("id", "slug", "title", "kind", "line", "tags", "createdAt")
    SELECT gen_random_uuid(), $1 || n, 'Kettle ' || n, 'talk', '', ARRAY[$1], '2001-01-01' FROM generate_series($2::int, $3) n`
  await query(insert, tag, from, to)
}

export async function removeResource(column: 'id' | 'slug' | 'title', value: string): Promise<void> {
  await query(`DELETE FROM "Resource" WHERE "${column}" = $1`, value)
}

/** Removes a tag, and the resources that have it. */
export async function removeTagged(tag: string): Promise<void> {
  await query('DELETE FROM "Resource" WHERE $1 = ANY("tags")', tag)
  await query('DELETE FROM "Tag" WHERE "key" = $1', tag)
}
