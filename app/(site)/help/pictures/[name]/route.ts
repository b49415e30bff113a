import { hash } from 'node:crypto'
import { readManualPicture } from '#lib/help/files'
import { storedPictureResponse } from '#lib/http/picture-response'
import { pictureNotFound } from '#lib/images/link-preview'

type Context = { params: Promise<{ name: string }> }

export async function GET(request: Request, { params }: Context): Promise<Response> {
  const picture = readManualPicture((await params).name)
  if (!picture) return pictureNotFound()

  const version = hash('sha256', picture.bytes, 'base64url')
  const response = storedPictureResponse(request, { ...picture, version, caching: 'revalidate' })
  response.headers.set('x-robots-tag', 'noindex')

  return response
}
