import { readAnnouncement, sendAnnouncement } from '#lib/events/invitations/api'
import { announceEvent } from '#lib/events/invitations/commands'
import { getAnnouncement } from '#lib/events/invitations/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { readTopicTeaser } from '#lib/notes/highlights/queries-teaser'
import { ok } from '#lib/result'

export const GET = handle(readAnnouncement, async ({ actor, params }) => {
  const found = await getAnnouncement(actor, params.eventId, readTopicTeaser)
  if (!found.ok) return found
  const { subject, text, html } = found.value.mail
  return ok({ ...found.value.announcement, email: { subject, text, html }, topics: found.value.topics })
})

export const POST = handle(sendAnnouncement, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => announceEvent(organizer, params.eventId, body)),
)
