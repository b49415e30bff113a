import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'

export async function getOwnWantsReminders(actor: Actor): Promise<boolean> {
  return actor.kind === 'member' && (await db().person.count({ where: { id: actor.id, wantsReminders: true } })) > 0
}

/** Turns the member's reminders and thank-yous on or off. Emails that already wait check this when they are sent. */
export async function setOwnWantsReminders(actor: Actor, wantsReminders: boolean): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  await db().person.updateMany({ where: { id: actor.id }, data: { wantsReminders } })
  return ok(null)
}
