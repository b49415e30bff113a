import { readTime } from '#domains/board/api'
import { serverNow, syncServerClock } from '#domains/board/context/server-time'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const dynamic = 'force-dynamic'

/** The database's time, in ms since 1970. The board's timers are measured against this clock. */
export const GET = handle(readTime, async () => {
  await syncServerClock()
  return ok({ now: serverNow() })
})
