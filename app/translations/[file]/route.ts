import { languageOf } from '#lib/language'
import { areas } from '#lib/translation/areas'
import { loadCatalog } from '#lib/translation/catalogs'

/** The translations of one area for browsers, as in `de-DE.board.VERSION.json`. */
export async function GET(_request: Request, { params }: { params: Promise<{ file: string }> }): Promise<Response> {
  const [language, wanted, version] = (await params).file.split('.')
  const area = areas.find((one) => one === wanted)
  const catalog = area && loadCatalog(languageOf(language))
  if (!catalog) return new Response(null, { status: 404 })
  // A page from before an upgrade gets today's texts, which must not be cached under its version.
  const isCurrent = version === catalog.version
  const headers = {
    'content-type': 'application/json',
    'cache-control': isCurrent ? 'public, max-age=31536000, immutable' : 'no-store',
  }
  return new Response(catalog.json[area], { headers })
}
