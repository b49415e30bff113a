import { clientHasEtag } from './feed-response.ts'

export type StoredFile = {
  bytes: Uint8Array<ArrayBuffer>
  type: string
  /** The version for the ETag. It changes whenever the content does. */
  version: string
  /** `forever`: the file never changes. `revalidate`: caches check on each use. `private`: only browsers store it. */
  caching: 'forever' | 'revalidate' | 'private'
}

const cacheControl: Readonly<Record<StoredFile['caching'], string>> = {
  // Not translated: a header.
  forever: 'public, max-age=31536000, immutable',
  revalidate: 'no-cache',
  private: 'private, no-cache',
}

/** Answers with a stored picture, or 304 if the client has this version. */
export function storedPictureResponse(request: Request, { bytes, type, version, caching }: StoredFile): Response {
  const etag = `"${version}"`
  const headers = { 'cache-control': cacheControl[caching], etag, 'x-content-type-options': 'nosniff' }
  if (clientHasEtag(request, etag)) return new Response(null, { status: 304, headers })
  return new Response(bytes, { headers: { ...headers, 'content-type': type } })
}
