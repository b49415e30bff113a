import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { step } from '#tests/season/step'

// The step of plan-zone-rules.ts. It must come before any email, so no random season draws it.

export const storeWithOldRules = step('Outdated zone rules have stored every event an hour late', {}, async () =>
  ok(await db().$executeRaw`UPDATE "Event" SET "startsAt" = "startsAt" + '1 hour', "endsAt" = "endsAt" + '1 hour'`),
)
