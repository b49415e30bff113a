import { eventPicture } from '#components/events/event-picture.ts'
import { Picture } from '#components/ui/picture.tsx'
import { visitor } from '#lib/auth/actor'
import { getCoverCopy } from '#lib/events/pictures/queries'
import { getEvent } from '#lib/events/queries'
import { isPast } from '#lib/events/view'
import { unexpected } from '#lib/http/handler/handle'
import { answerWithPicture, noPicture, pictureSize, postSize } from '#lib/images/link-preview'
import { getSite } from '#lib/site/queries'
import { getPreviewLogo } from '#lib/site/queries-logo'
import { slugParams } from '#lib/slugs'

type Context = { params: Promise<{ slug: string }> }

/** The preview picture of an event for other sites. Always the public view, since caches share it. */
export async function GET(request: Request, { params }: Context): Promise<Response> {
  try {
    const parsed = slugParams.safeParse(await params)
    const event = parsed.success ? await getEvent(visitor, parsed.data.slug) : null
    if (!event) return noPicture()
    const facts = eventPicture(event, await getSite(visitor), isPast(event, new Date()))
    const forPost = new URL(request.url).searchParams.get('for') === 'linkedin'
    // A posted picture never changes, so it has no number of seats.
    const shown = { ...facts, ...(forPost && { count: '' }), cover: event.cover?.url }
    const draw = async () =>
      Picture(shown, { logo: await getPreviewLogo(visitor), cover: await getCoverCopy(visitor, event.id) })
    return await answerWithPicture(request, shown, draw, forPost ? postSize : pictureSize)
  } catch (error) {
    return unexpected(error)
  }
}
