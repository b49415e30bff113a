import { exportGuests } from '#domains/export/api'
import { getGuestListCsv, getGuestsWorkbook } from '#domains/export/queries'
import { excelType } from '#domains/export/schema'
import { downloadResponse } from '#lib/http/download-response'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitDataExports } from '#lib/http/rate-limits'

/** The guest list as a file, for organizers. */
export const GET = handle(exportGuests, async ({ actor, params: { eventId }, query: { format, columns, show } }) => {
  const limited = await limitDataExports(actor)
  if (!limited.ok) return limited
  if (format === 'xlsx') {
    const file = await getGuestsWorkbook(actor, eventId, columns, show)
    return file.ok ? downloadResponse(file.value.name, excelType, new Uint8Array(file.value.bytes)) : file
  }
  const file = await getGuestListCsv(actor, eventId, columns, show)
  return file.ok ? downloadResponse(file.value.name, 'text/csv; charset=utf-8', file.value.text) : file
})
