import { sitePicture } from '#components/events/event-picture.ts'
import { Picture } from '#components/ui/picture.tsx'
import { visitor } from '#lib/auth/actor'
import { getNextEvent } from '#lib/events/queries'
import { unexpected } from '#lib/http/handler/handle'
import { answerWithPicture } from '#lib/images/link-preview'
import { getSite } from '#lib/site/queries'
import { getPreviewLogo } from '#lib/site/queries-logo'

/** The preview picture of the site: its name, the next event, and the number of guests. */
export async function GET(request: Request): Promise<Response> {
  try {
    const facts = sitePicture(await getSite(visitor), await getNextEvent(visitor))
    return await answerWithPicture(request, facts, async () => Picture(facts, { logo: await getPreviewLogo(visitor) }))
  } catch (error) {
    return unexpected(error)
  }
}
