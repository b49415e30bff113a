import { noSuchPerson } from '#domains/people/person/rules'
import { lockExistingPerson, lockPerson, savePersonNameAndTimeZone } from '#domains/people/person/store'
import { findSubscription } from '#domains/people/subscriptions/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { type Tx, transaction } from '#lib/db/client'
import type { Person, Subscription } from '#lib/db/generated/client'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Corrects the name of someone who has never signed in. `id` is that of a person or a subscription. Idempotent. */
export async function correctPersonName(
  actor: Actor,
  { id, name }: { id: string; name: string },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can correct names.'))

  return transaction(async (tx) => {
    // A subscriber may have RSVP'd or signed in since the form was opened.
    const subscription = await findSubscription(id, tx)
    const person = subscription ? await lockExistingPerson(tx, subscription.email) : await lockPerson(tx, id)
    const owner = person ?? subscription
    if (!owner) return noSuchPerson()
    if (person?.hasSignedIn)
      return fail(
        'conflict',
        'has-signed-in',
        t('They have used Sign in, so only they can change their name, in Settings.'),
      )

    await saveCorrectedName(tx, actor, owner, name)
    return ok(null)
  })
}

/**
 * Writes a corrected name to the person, their subscription and the door's list, and records it in the audit log. The
 * caller has locked the person, if there is one, and checked that they have never signed in.
 */
async function saveCorrectedName(tx: Tx, actor: Actor, owner: Person | Subscription, name: string): Promise<void> {
  if (owner.name === name) return

  const isPerson = 'hasSignedIn' in owner
  if (isPerson) await renamePerson(tx, owner, name)
  await tx.subscription.updateMany({ where: { email: owner.email }, data: { name } })
  await recordAuditEntry(tx, actor, { act: 'name-corrected', subject: 'person', subjectId: owner.id })
}

async function renamePerson(tx: Tx, person: Person, name: string): Promise<void> {
  await savePersonNameAndTimeZone(tx, person.id, { name })
  // A different name that was typed at the door stays, or its host would learn whose address they typed.
  await tx.rsvp.updateMany({ where: { personId: person.id, doorName: person.name }, data: { doorName: name } })
}
