import { openSeatLink } from '#domains/events/rsvp/remembered-seat'
import { actorOfCookieHeader } from '#lib/auth/session'
import { redirectOrJsonResponse } from '#lib/http/handler/handle-form'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'

type Context = { params: Promise<{ token: string }> }

/** Names a guest's seat in a cookie, and leads to the board or event. Stores nothing, since mail scanners open links (rule 5). */
export async function GET(request: Request, { params }: Context): Promise<Response> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  const cookies = request.headers.get('cookie')
  const opened = await openSeatLink(await actorOfCookieHeader(cookies), cookies, token)

  // The Join page takes the same token, and says what to do about a broken one.
  if (!opened) return redirectOrJsonResponse(303, [], paths.join(token))

  return redirectOrJsonResponse(303, [opened.cookie], destinationOf(new URL(request.url), opened.slug))
}

function destinationOf({ searchParams }: URL, slug: string): string {
  if (searchParams.get('to') === 'event') return paths.event(slug)

  return searchParams.has('all') ? paths.boardNotes(slug) : paths.board(slug)
}
