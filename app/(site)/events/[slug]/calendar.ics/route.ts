import { getEventIcsFile } from '#domains/events/pages/queries'
import { actorOfCookieHeader } from '#lib/auth/session'
import { outageResponse, plainTextResponse } from '#lib/http/feed-response'
import { slugParams } from '#lib/text/slugs'
import { t } from '#lib/translation/t'

type Context = { params: Promise<{ slug: string }> }

/** The event as a calendar file. Guests with a seat get their own invitation. */
export async function GET(request: Request, context: Context): Promise<Response> {
  try {
    return await respondWithEventCalendarFile(request, context)
  } catch (error) {
    return outageResponse(error)
  }
}

async function respondWithEventCalendarFile(request: Request, { params }: Context): Promise<Response> {
  const parsed = slugParams.safeParse(await params)
  const actor = await actorOfCookieHeader(request.headers.get('cookie'))
  const token = new URL(request.url).searchParams.get('rsvp') ?? undefined
  const file = parsed.success ? await getEventIcsFile(actor, parsed.data.slug, token) : null
  if (!file) return plainTextResponse(404, t('We can’t find that event.'))
  return new Response(file.text, {
    headers: {
      'content-type': `text/calendar; charset=utf-8; method=${file.method}`,
      'content-disposition': 'attachment; filename="event.ics"',
      'cache-control': 'private, no-cache',
    },
  })
}
