import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { transaction } from '#lib/db/client'
import { libraryEditRefusal } from '#lib/resources/commands-entries'
import { mayEditLibrary } from '#lib/resources/policy'
import { editedMeanwhile, fail, ok, type Result } from '#lib/result'
import { searchText } from '#lib/text'
import type { TagInput } from './schema.ts'
import * as store from './store.ts'

/** Saves a tag's definition and its stage on the adoption curve. Fails if the tag has changed since `revision`. */
export async function saveTag(actor: Actor, name: string, input: TagInput): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const { definition, source = null, stage = null, revision } = input
  return transaction(async (tx) => {
    const tag = await store.readTag(tx, searchText.parse(name))
    if (!tag) return fail('not-found', 'no-such-tag', 'Nothing in the library has that tag anymore.')
    if (!(await store.updateTag(tx, tag.key, revision, { definition, source, stage })))
      return editedMeanwhile('saved this tag', 'Check the marked fields: saving again replaces theirs with yours.')
    await recordAuditEntry(tx, actor, { act: 'tag-saved', subject: 'library' })
    return ok(null)
  })
}
