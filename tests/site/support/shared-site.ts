import { type APIRequestContext, request } from '@playwright/test'
import { inject } from 'vitest'

// The site that tests without a browser share. Its port selects the data folder, as for the browser tests.
process.env.QUORUM_E2E_PORT = String(inject('sitePort'))

export const siteUrl = `http://127.0.0.1:${inject('sitePort')}`

/** An API client with its own cookies. Call `dispose` at the end. */
export function newProgram(): Promise<APIRequestContext> {
  return request.newContext({ baseURL: siteUrl })
}
