import { getCoverImage } from '#domains/events/pictures/queries'
import { visitor } from '#lib/auth/actor'
import { handleErrors } from '#lib/http/handler/handle-json-route'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ eventId: string }> }

/** An event's cover, for emails. The URL has the event's id, so it keeps working after the cover is replaced. */
export const GET = handleErrors(async (request: Request, { params }: Context) => {
  const cover = await getCoverImage(visitor, (await params).eventId)
  return cover ? storedPictureResponse(request, { ...cover, caching: 'revalidate' }) : pictureNotFound()
})
