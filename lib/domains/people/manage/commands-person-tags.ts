import { noSuchPerson } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { transaction } from '#lib/db/client'
import { editConflict, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { saveTags } from './store.ts'

/** Saves a person's tags, unless they changed since the form showed them as `seen` (comma-joined). Idempotent. */
export async function setPersonTags(
  actor: Actor,
  change: { personId: string; tags: string[]; seen?: string },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can give people tags.'))
  const { personId, tags, seen = '' } = change
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person) return noSuchPerson()
    if (person.tags.join() === tags.join()) return ok(null)
    if (person.tags.join() !== seen)
      return editConflict(t('Someone else just changed these tags.'), t('Saving again replaces theirs with yours.'))
    await saveTags(tx, personId, tags)
    await recordAuditEntry(tx, actor, { act: 'person-tagged', subject: 'person', subjectId: personId })
    return ok(null)
  })
}
