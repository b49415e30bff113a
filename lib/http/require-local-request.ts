import { env } from '#lib/env'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { requireRequestContext } from './request-context.ts'

/** Allows a request only in local mode and from this machine, whatever HOST is; otherwise the route answers 404. */
export function requireLocalRequest(): Result<null> {
  if (env().mode === 'local' && requireRequestContext().loopback) return ok(null)
  return fail('not-found', 'not-found', t('We can’t find that page.'))
}
