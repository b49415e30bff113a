import { actorOfCookieHeader } from '#lib/auth/session'
import { getPicture } from '#lib/events/pictures/queries'
import { unexpectedErrorResponse } from '#lib/http/handler/handle-json-route'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ id: string }> }

export async function GET(request: Request, { params }: Context): Promise<Response> {
  try {
    const { id } = await params
    const size = new URL(request.url).searchParams.get('size') === 'small' ? 'small' : 'large'
    const picture = await getPicture(await actorOfCookieHeader(request.headers.get('cookie')), id, size)
    if (!picture) return pictureNotFound()
    const { bytes, isPublic } = picture
    const caching = isPublic ? 'forever' : 'private'
    return storedPictureResponse(request, { bytes, type: 'image/webp', version: `${id}-${size}`, caching })
  } catch (error) {
    return unexpectedErrorResponse(error)
  }
}
