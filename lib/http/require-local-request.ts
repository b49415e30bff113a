import { env } from '#lib/env'
import { fail, ok, type Result } from '#lib/result'
import { requireRequestContext } from './request-context.ts'

/** Allows a request only in local mode and from this machine, whatever HOST is; otherwise the route answers 404. */
export function requireLocalRequest(): Result<null> {
  if (env().mode === 'local' && requireRequestContext().loopback) return ok(null)
  return fail('not-found', 'not-found', 'We can’t find that page.')
}
