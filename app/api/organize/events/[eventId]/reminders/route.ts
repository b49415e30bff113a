import { changeReminders, listReminders } from '#domains/events/reminders/api'
import { setReminderEnabled } from '#domains/events/reminders/commands'
import { getRemindersByEventId } from '#domains/events/reminders/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(listReminders, ({ actor, params }) => getRemindersByEventId(actor, params.eventId))

export const POST = handle(changeReminders, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => setReminderEnabled(organizer, { id: params.eventId, ...body })),
)
