import { handle } from '#lib/http/handler/handle-json-route'
import { readDiscussedTopic } from '#lib/notes/topics/api'
import { getTopicForApi } from '#lib/notes/topics/queries-api'

export const GET = handle(readDiscussedTopic, ({ actor, params }) => getTopicForApi(actor, params.notesTopicId))
