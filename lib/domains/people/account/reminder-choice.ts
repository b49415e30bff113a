import { lockPerson } from '#domains/people/person/store'
import { badSubscriptionLink } from '#domains/people/subscriptions/rules'
import type { Actor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'
import { findPersonOfReminderLink } from './queries-reminder-link.ts'

export async function getOwnWantsReminders(actor: Actor): Promise<boolean> {
  return actor.kind === 'member' && (await db().person.count({ where: { id: actor.id, wantsReminders: true } })) > 0
}

/** Turns the member's reminders and thank-yous on or off. Emails that already wait check this when they are sent. */
export async function setOwnWantsReminders(actor: Actor, wantsReminders: boolean): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  await db().person.updateMany({ where: { id: actor.id }, data: { wantsReminders } })
  return ok(null)
}

/** The same for the person of an emailed link. Idempotent. */
export async function setWantsRemindersByLink(token: string, wantsReminders: boolean): Promise<Result<null>> {
  return transaction(async (tx) => {
    const person = await findPersonOfReminderLink(tx, token, lockPerson)
    if (!person) return badSubscriptionLink()

    await tx.person.update({ where: { id: person.id }, data: { wantsReminders } })
    return ok(null)
  })
}
