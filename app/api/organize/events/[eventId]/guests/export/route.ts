import { exportGuests } from '#lib/export/api'
import { getGuestListCsv, getGuestsWorkbook } from '#lib/export/queries'
import { excelType } from '#lib/export/schema'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitDataExports } from '#lib/http/rate-limits'
import { ok } from '#lib/result'

/** The guest list as a file, for organizers. */
export const GET = handle(exportGuests, async ({ actor, params: { eventId }, query: { format, columns } }) => {
  const limited = actor.kind === 'member' ? await limitDataExports(actor.id) : ok(null)
  if (!limited.ok) return limited
  if (format === 'xlsx') {
    const file = await getGuestsWorkbook(actor, eventId, columns)
    return file.ok ? fileDownloadResponse(file.value.name, excelType, new Uint8Array(file.value.bytes)) : file
  }
  const file = await getGuestListCsv(actor, eventId, columns)
  return file.ok ? fileDownloadResponse(file.value.name, 'text/csv; charset=utf-8', file.value.text) : file
})

function fileDownloadResponse(name: string, type: string, body: BodyInit): Response {
  const headers = {
    'content-type': type,
    'content-disposition': `attachment; filename="${name}"`,
    'cache-control': 'no-store',
  }
  return new Response(body, { headers })
}
