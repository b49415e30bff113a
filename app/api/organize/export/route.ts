import { exportCommunity } from '#domains/export/api'
import { exportAsZip } from '#domains/export/community/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitDataExports } from '#lib/http/rate-limits'

/** The whole community as a ZIP file, for organizers. */
export const GET = handle(exportCommunity, async ({ actor }) => {
  const limited = await limitDataExports(actor)
  if (!limited.ok) return limited
  const file = await exportAsZip(actor)
  if (!file.ok) return file
  const headers = {
    'content-type': 'application/zip',
    'content-disposition': `attachment; filename="${file.value.name}"`,
    'cache-control': 'no-store, no-transform',
  }
  return new Response(file.value.body, { headers })
})
