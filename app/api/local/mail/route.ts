import { handle } from '#lib/http/handler/handle-json-route'
import { requireLocalRequest } from '#lib/http/require-local-request'
import { readLocalMail } from '#lib/mail/api'
import { getLocalMail } from '#lib/mail/queries'

/** The emails that the site would have sent, newest first. Only in local mode. */
export const GET = handle(readLocalMail, async ({ query }) => {
  const local = requireLocalRequest()
  return local.ok ? Response.json(await getLocalMail(query.to), { headers: { 'cache-control': 'no-store' } }) : local
})
