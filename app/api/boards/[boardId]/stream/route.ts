import { watchBoard } from '#domains/board/api'
import { readClaim } from '#domains/board/context/guest-cookie'
import { openBoardStream } from '#domains/board/stream'
import { parseStreamPosition } from '#domains/board/view/stream-position'
import { identifyBrowser } from '#lib/http/browser-identity'
import { streamConnectionOf } from '#lib/http/direct-socket-stream'
import { handle } from '#lib/http/handler/handle-json-route'
import { requireRequestContext } from '#lib/http/request-context'

export const dynamic = 'force-dynamic'

/**
 * Streams the board's changes as Server-Sent Events (see lib/domains/board/live/server-sent-events.ts). With `?since=` or Last-Event-ID,
 * the stream resumes after the frame with that id.
 */
export const GET = handle(watchBoard, async ({ request, params, query, address }) => {
  const cookies = request.headers.get('cookie')
  const headers = new Headers({
    'content-type': 'text/event-stream; charset=utf-8',
    'cache-control': 'no-cache, no-transform',
    'x-accel-buffering': 'no',
  })
  // Give the browser its id cookie before it joins. If the response to the join is lost, `joinBoard` recognizes the
  // guest's retry by this cookie.
  const { cookie } = identifyBrowser(cookies)
  if (cookie) headers.append('set-cookie', cookie)
  if (request.method === 'HEAD') return new Response(null, { headers })
  const stream = await openBoardStream({
    claim: query.as === 'public' ? { sessionId: null, guest: null } : await readClaim(cookies, params.boardId),
    boardId: params.boardId,
    address,
    place: parseStreamPosition(query.since ?? request.headers.get('last-event-id')),
    signal: request.signal,
    connection: streamConnectionOf(requireRequestContext().response),
  })
  return stream.ok ? new Response(stream.value, { headers }) : stream
})
