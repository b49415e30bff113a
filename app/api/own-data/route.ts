import { readOwnData } from '#domains/privacy/api'
import { getOwnData } from '#domains/privacy/queries'
import { downloadResponse } from '#lib/http/download-response'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitDataExports } from '#lib/http/rate-limits'

/** All data about the signed-in person, as a file. */
export const GET = handle(readOwnData, async ({ actor }) => {
  const limited = await limitDataExports(actor)
  if (!limited.ok) return limited
  const data = await getOwnData(actor)
  if (!data.ok) return data
  return downloadResponse('what-you-keep-about-me.json', 'application/json', `${JSON.stringify(data.value, null, 2)}\n`)
})
