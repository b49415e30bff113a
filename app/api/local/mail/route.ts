import { readLocalMail } from '#domains/mail/api'
import { getLocalMail } from '#domains/mail/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { requireLocalRequest } from '#lib/http/require-local-request'

/** The emails that the site would have sent, newest first. Only in local mode. */
export const GET = handle(readLocalMail, async ({ query }) => {
  const local = requireLocalRequest()
  return local.ok ? Response.json(await getLocalMail(query.to), { headers: { 'cache-control': 'no-store' } }) : local
})
