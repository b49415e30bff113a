import { getGeneratedCover } from '#domains/events/pictures/queries'
import { parseCoverFileName } from '#domains/events/pictures/view'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ name: string }> }

/** Draws an event's generated cover from the parameters in the file name alone, so it can be cached forever. */
export async function GET(request: Request, { params }: Context): Promise<Response> {
  const { name } = await params
  const cover = parseCoverFileName(name)
  if (!cover) return pictureNotFound()
  const bytes = getGeneratedCover(cover)
  return storedPictureResponse(request, { bytes, type: 'image/svg+xml', version: name, caching: 'forever' })
}
