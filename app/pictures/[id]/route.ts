import { getPicture } from '#domains/events/pictures/queries'
import { convertPictureToPngOrJpeg } from '#domains/site/pictures/queries'
import { actorOfCookieHeader } from '#lib/auth/session'
import { handleErrors } from '#lib/http/handler/handle-json-route'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ id: string }> }

export const GET = handleErrors(async (request: Request, { params }: Context) => {
  const { id } = await params
  const asked = new URL(request.url).searchParams.get('size')
  const size = asked === 'small' || asked === 'mail' ? 'small' : 'large'
  const picture = await getPicture(await actorOfCookieHeader(request.headers.get('cookie')), id, size)
  if (!picture) return pictureNotFound()
  const { bytes, isPublic } = picture
  const caching = isPublic ? 'forever' : 'private'
  if (asked === 'mail') {
    const copy = await convertPictureToPngOrJpeg(bytes, 'thumbnail')
    return storedPictureResponse(request, { ...copy, version: `${id}-mail`, caching })
  }
  return storedPictureResponse(request, { bytes, type: 'image/webp', version: `${id}-${size}`, caching })
})
