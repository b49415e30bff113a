import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Which steps of a new community’s setup checklist are done. Adding a past event doesn’t complete `event`. */
export type FirstSteps = { event: boolean; people: boolean; email: boolean }

/**
 * The state of the setup checklist; null once it is hidden or an invitation has gone out, and for anyone but organizers.
 * In local mode it outlasts an invitation, since the site has yet to go online.
 */
export async function getSetupChecklist(actor: Actor): Promise<FirstSteps | null> {
  if (!isOrganizer(actor)) return null
  const [steps = null] = await db().$queryRaw<FirstSteps[]>`
    SELECT EXISTS (SELECT 1 FROM "Event" WHERE "overAt" > "createdAt") AS "event",
           EXISTS (SELECT 1 FROM "Subscription") OR EXISTS (SELECT 1 FROM "SubscriptionRequest") AS "people",
           EXISTS (SELECT 1 FROM "OutgoingMail" WHERE "kind" = 'test' AND "sentAt" IS NOT NULL) AS "email"
      FROM "Site" WHERE "stage" = 'starting'
       AND (${env().mode === 'local'} OR NOT EXISTS (SELECT 1 FROM "Announcement" WHERE "mailed" > 0))`
  return steps
}

/** Hides the setup checklist for all organizers, or a public site's offer to replace the sample. Idempotent. */
export async function hideSetupChecklist(actor: Actor): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can hide the checklist.'))
  await db().site.updateMany({
    where: { stage: { in: env().mode === 'production' ? ['starting', 'sample'] : ['starting'] } },
    data: { stage: 'ready' },
  })
  return ok(null)
}
