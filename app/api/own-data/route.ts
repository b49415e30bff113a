import { handle } from '#lib/http/handler/handle-json-route'
import { limitDataExports } from '#lib/http/rate-limits'
import { readOwnData } from '#lib/privacy/api'
import { getOwnData } from '#lib/privacy/queries'
import { ok } from '#lib/result'

/** All data about the signed-in person, as a file. */
export const GET = handle(readOwnData, async ({ actor }) => {
  const limited = actor.kind === 'member' ? await limitDataExports(actor.id) : ok(null)
  if (!limited.ok) return limited
  const data = await getOwnData(actor)
  if (!data.ok) return data
  return new Response(`${JSON.stringify(data.value, null, 2)}\n`, {
    headers: {
      'content-type': 'application/json',
      'content-disposition': 'attachment; filename="what-you-keep-about-me.json"',
      'cache-control': 'no-store',
    },
  })
})
