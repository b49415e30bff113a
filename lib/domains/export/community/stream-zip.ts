import { type PassThrough, Readable } from 'node:stream'
import { finished } from 'node:stream/promises'
import { ZipFile } from 'yazl'
import { log } from '#lib/log'
import type { SaveFile } from './view-export-files.ts'

/**
 * Streams a ZIP file at the pace of its reader. `write` starts with the first read and stops if the reader disconnects.
 * If `write` fails, the stream fails before the end of the archive, so that it never looks complete.
 */
export async function* streamZip(write: (save: SaveFile) => Promise<void>): AsyncGenerator<Buffer> {
  const zip = new ZipFile()
  const output = zip.outputStream as PassThrough
  const disconnect = new AbortController()
  output.once('close', () => disconnect.abort())
  zip.on('error', (error) => output.destroy(error))
  write(async ({ path, content }) => {
    const source = Readable.from(content instanceof Uint8Array ? [content] : content, { objectMode: false })
    zip.addReadStream(source, path, { compress: !path.endsWith('.webp') })
    await finished(source, { signal: disconnect.signal }).finally(() => source.destroy())
  }).then(
    () => zip.end(),
    (error: Error) => {
      if (!disconnect.signal.aborted) log().error({ err: error }, 'an export failed')
      output.destroy(error)
    },
  )
  yield* output
}
