import { getPublicCalendar } from '#domains/events/calendar/feeds'
import { feedResponse } from '#lib/http/feed-response'

/** The iCalendar feed of all public events. */
export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => ({
    type: 'text/calendar; charset=utf-8',
    text: await getPublicCalendar(),
  }))
}
