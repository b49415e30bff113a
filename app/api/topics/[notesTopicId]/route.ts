import { readDiscussedTopic } from '#domains/notes/topics/api'
import { getTopicForApi } from '#domains/notes/topics/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'

export const GET = handle(readDiscussedTopic, ({ params }) => getTopicForApi(params.notesTopicId))
