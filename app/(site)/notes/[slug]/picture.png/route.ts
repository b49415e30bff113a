import { notesPicture } from '#components/events/event-picture.ts'
import { Picture } from '#components/ui/picture.tsx'
import { visitor } from '#lib/auth/actor'
import { getEvent } from '#lib/events/queries'
import { unexpected } from '#lib/http/handler/handle'
import { answerWithPicture, noPicture, pictureSize, postSize } from '#lib/images/link-preview'
import { getNotes, getPhotoCopy } from '#lib/notes/queries'
import { getSite } from '#lib/site/queries'
import { getPreviewLogo } from '#lib/site/queries-logo'
import { slugParams } from '#lib/slugs'

type Context = { params: Promise<{ slug: string }> }

/** The preview picture of published notes for other sites. Always the public view, since caches share it. */
export async function GET(request: Request, { params }: Context): Promise<Response> {
  try {
    const parsed = slugParams.safeParse(await params)
    const notes = parsed.success ? await getNotes(visitor, parsed.data.slug) : null
    const event = notes && (await getEvent(visitor, notes.event.slug))
    if (!event) return noPicture()
    const [photo] = notes.extras.photos
    const facts = { ...notesPicture(event, await getSite(visitor)), photo: photo?.url }
    const draw = async () =>
      Picture(facts, { logo: await getPreviewLogo(visitor), cover: photo ? await getPhotoCopy(visitor, photo) : null })
    const forPost = new URL(request.url).searchParams.get('for') === 'linkedin'
    return await answerWithPicture(request, facts, draw, forPost ? postSize : pictureSize)
  } catch (error) {
    return unexpected(error)
  }
}
