import * as board from '#lib/board/api'
import * as breaks from '#lib/events/breaks/api'
import * as checkIn from '#lib/events/check-in/api'
import * as eventsForOrganizers from '#lib/events/edit/api'
import * as announcements from '#lib/events/invitations/api'
import * as join from '#lib/events/meeting-links/api'
import * as messages from '#lib/events/messages/api'
import * as events from '#lib/events/pages/api'
import * as pictures from '#lib/events/pictures/api'
import * as futureEvents from '#lib/events/regulars/api'
import * as reminders from '#lib/events/reminders/api'
import * as eventRoles from '#lib/events/roles/api'
import * as venue from '#lib/events/venue/api'
import * as exported from '#lib/export/api'
import { handle } from '#lib/http/handler/handle-json-route'
import { makeOpenApiDocument } from '#lib/http/openapi/openapi'
import * as imported from '#lib/import/run/api'
import * as mail from '#lib/mail/api'
import * as notesForOrganizers from '#lib/notes/editing/api'
import * as notesRequests from '#lib/notes/emails/api'
import * as topics from '#lib/notes/topics/api'
import * as notes from '#lib/notes/topics/api-similar-topics'
import * as people from '#lib/people/api'
import * as subscribers from '#lib/people/subscriptions/api'
import * as privacy from '#lib/privacy/api'
import * as resources from '#lib/resources/api'
import { ok } from '#lib/result'
import * as search from '#lib/search/api'
import * as site from '#lib/site/api'

const operations = {
  ...site,
  ...events,
  ...announcements,
  ...eventsForOrganizers,
  ...venue,
  ...messages,
  ...reminders,
  ...checkIn,
  ...eventRoles,
  ...join,
  ...futureEvents,
  ...breaks,
  ...pictures,
  ...board,
  ...people,
  ...subscribers,
  ...mail,
  ...notesRequests,
  ...notes,
  ...topics,
  ...notesForOrganizers,
  ...resources,
  ...search,
  ...privacy,
  ...exported,
  ...imported,
}

// Made at the first request, since it names the site's cookies, which a build doesn't know.
let document: object | undefined

export const GET = handle(site.readDocument, async () => {
  document ??= makeOpenApiDocument(operations)
  return ok(document)
})
