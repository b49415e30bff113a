import { getPersonalCalendarFeed } from '#domains/events/calendar/feeds'
import { feedResponse } from '#lib/http/feed-response'

type Context = { params: Promise<{ token: string }> }

/** The iCalendar feed of a member's own events, at the secret URL that their settings page shows. */
export function GET(request: Request, { params }: Context): Promise<Response> {
  return feedResponse(request, async () => {
    const text = await getPersonalCalendarFeed((await params).token)
    return text === null ? null : { type: 'text/calendar; charset=utf-8', text, own: true }
  })
}
