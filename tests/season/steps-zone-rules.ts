import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { formatTimeInput } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import { step } from '#tests/season/step'
import { isOver } from '#tests/season/world'

// The steps of plan-zone-rules.ts. The first must come before any email, so no random season draws them.

export const storeWithOldRules = step('Outdated zone rules have stored every event an hour late', {}, async () =>
  ok(await db().$executeRaw`UPDATE "Event" SET "startsAt" = "startsAt" + '1 hour', "endsAt" = "endsAt" + '1 hour'`),
)

export const scheduleMessage = step(
  'A message is scheduled for half an hour before the next event',
  {},
  async ({ world }) => {
    const event = world.events.find((one) => !isOver(one))
    if (!event) return null

    const at = new Date(+event.startsAt - 30 * 60_000)
    const when = { date: localDateOf(at, event.timeZone), time: formatTimeInput(at, event.timeZone) }
    const text = { id: newId(), eventId: event.id, subject: 'Half an hour to go', markdown: 'See you soon.' }
    return saveOrSendMessage(world.organizer, messageBody.parse({ ...text, ...when, going: true, intent: 'send' }))
  },
)
