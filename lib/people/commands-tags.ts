import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { transaction } from '#lib/db/client'
import { editConflict, ok, organizersOnly, type Result } from '#lib/result'
import { noSuchPerson } from './rules.ts'
import { lockPerson } from './store.ts'
import { saveTags } from './store-organizers.ts'

/** Fails if the person's stored tags differ from `seen`, the comma-joined tags that the form showed. Idempotent. */
export async function setPersonTags(
  actor: Actor,
  change: { personId: string; tags: string[]; seen?: string },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly('give people tags')
  const { personId, tags, seen = '' } = change
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person) return noSuchPerson()
    if (person.tags.join() === tags.join()) return ok(null)
    if (person.tags.join() !== seen)
      return editConflict('changed these tags', 'Saving again replaces theirs with yours.')
    await saveTags(tx, personId, tags)
    await recordAuditEntry(tx, actor, { act: 'person-tagged', subject: 'person', subjectId: personId })
    return ok(null)
  })
}
