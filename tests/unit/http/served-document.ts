import type { ServerResponse } from 'node:http'
import { GET } from '#app/api/openapi.json/route'
import { withRequestContext } from '#lib/http/request-context'
import type { Document } from '#tests/support/network/openapi-document'
import { useEnv } from '#tests/support/runner/env'

/** The document as its route gives it, without a server. */
export async function servedDocument(): Promise<Document> {
  // biome-ignore lint/correctness/useHookAtTopLevel: not a React hook
  useEnv()

  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const asked = new Request('http://127.0.0.1/api/openapi.json')
  const answer = await withRequestContext(context, () => GET(asked, { params: Promise.resolve({}) }))
  return (await answer.json()) as Document
}
