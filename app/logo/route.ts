import { convertPictureToPngOrJpeg } from '#domains/site/pictures/queries'
import { getLogo } from '#domains/site/queries'
import { handleErrors } from '#lib/http/handler/handle-json-route'
import { storedPictureResponse } from '#lib/http/picture-response'
import { t } from '#lib/translation/t'

const copyKinds = ['icon', 'app', 'banner'] as const

const noLogo = () => new Response(t('There is no logo.'), { status: 404, headers: { 'cache-control': 'no-store' } })

/** The community's logo. Cached forever if the URL has its version, else revalidated each time. */
export const GET = handleErrors(async (request: Request) => {
  const logo = await getLogo()
  if (!logo) return noLogo()
  const { searchParams } = new URL(request.url)
  const kind = copyKinds.find((name) => name === searchParams.get('as'))
  const { bytes, type } = kind ? await convertPictureToPngOrJpeg(logo.bytes, kind) : logo
  const caching = searchParams.get('v') === String(logo.version) ? 'forever' : 'revalidate'
  return storedPictureResponse(request, { bytes, type, version: `${kind ?? 'logo'}-${logo.version}`, caching })
})
