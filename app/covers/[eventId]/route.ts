import { visitor } from '#lib/auth/actor'
import { getCoverImage } from '#lib/events/pictures/queries'
import { unexpectedErrorResponse } from '#lib/http/handler/handle-json-route'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ eventId: string }> }

/** An event's cover, for emails. The URL has the event's id, so it keeps working after the cover is replaced. */
export async function GET(request: Request, { params }: Context): Promise<Response> {
  try {
    const cover = await getCoverImage(visitor, (await params).eventId)
    return cover ? storedPictureResponse(request, { ...cover, caching: 'revalidate' }) : pictureNotFound()
  } catch (error) {
    return unexpectedErrorResponse(error)
  }
}
