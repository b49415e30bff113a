import { finished } from 'node:stream'
import { runImport } from '#domains/import/run/api'
import { importFile } from '#domains/import/run/commands'
import { type Progress, progressType } from '#domains/import/view'
import { isOrganizer } from '#lib/auth/actor'
import { handle } from '#lib/http/handler/handle-json-route'
import { streamProgressResponse } from '#lib/http/handler/progress-stream'
import { requireRequestContext } from '#lib/http/request-context'
import { runActionAs } from '#lib/http/run-server-action'

/** Imports files or a pasted list, or previews the import. */
export const POST = handle(runImport, ({ actor, request, body: { text = '', file, fileName = '', ...options } }) => {
  const { response } = requireRequestContext()
  const clientLeft = new AbortController()
  finished(response, () => clientLeft.abort())
  // Importing thousands of notes takes longer than the socket's idle timeout. The transaction has a timeout of its own.
  if (isOrganizer(actor)) response.setTimeout(0)
  const bytes = file ? Buffer.from(file, 'base64') : Buffer.from(text)
  const run = (onProgress?: (progress: Progress) => void) =>
    runActionAs(actor, (organizer) =>
      importFile(organizer, { name: fileName, bytes }, options, onProgress, clientLeft.signal),
    )
  return request.headers.get('accept') === progressType ? streamProgressResponse(run) : run()
})
