import type { ImportOptions } from '#domains/import/schema'
import { maxBytes, type Progress, progressType, type Report, tooManyBytes } from '#domains/import/view'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

type Problem = { code: string; detail: string; fields?: Record<string, string[]> }
type Line = { progress: Progress } | { result: Report } | { problem: Problem }

const failureFromProblem = ({ code, detail, fields }: Problem) => fail('invalid', code, detail, fields && { fields })

/** A file to import. `file` is its content in base64. */
export type Upload = { file: string; fileName: string }

const cannotOpen = () => fail('invalid', 'unreadable-file', t('We couldn’t open that file. Choose it again.'))

async function zipOf(files: readonly File[]): Promise<File> {
  const { zipSync } = await import('fflate')
  // Files of the same name each get a folder, so that none replaces another.
  // Not translated: a path can be part of an item's key.
  const pathOf = ({ name }: File, at: number) =>
    files.findIndex((file) => file.name === name) < at ? `copy ${at}/${name}` : name
  const entries = await Promise.all(
    files.map(async (file, at) => [pathOf(file, at), new Uint8Array(await file.arrayBuffer())]),
  )
  return new File([zipSync(Object.fromEntries(entries), { level: 0 }) as Uint8Array<ArrayBuffer>], t('Your files'))
}

/** Reads the files into one upload. Preview and import both send this copy, in case a file changes on disk. */
export async function encodeFiles(files: readonly File[]): Promise<Result<Upload>> {
  if (files.reduce((sum, { size }) => sum + size, 0) > maxBytes)
    return fail('too-large', 'list-too-large', tooManyBytes())
  const file = files.length > 1 ? await zipOf(files).catch(() => null) : files[0]
  if (!file) return cannotOpen()
  return new Promise((resolve) => {
    const reader = new FileReader()
    reader.onload = () => resolve(ok({ file: String(reader.result).split(',')[1] ?? '', fileName: file.name }))
    reader.onerror = () => resolve(cannotOpen())
    reader.readAsDataURL(file)
  })
}

/** Sends an upload for a preview or an import. Aborting cancels a preview, but an import continues on the server. */
export async function sendImport(
  upload: Upload,
  options: ImportOptions,
  onProgress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<Result<Report>> {
  try {
    const response = await fetch(paths.api.import(), {
      method: 'POST',
      headers: { 'content-type': 'application/json', accept: progressType },
      body: JSON.stringify({ ...options, ...upload }),
      signal,
    })
    // A 413 without JSON comes from a reverse proxy whose size limit is lower than ours.
    if (response.status === 413 && !response.headers.get('content-type')?.includes('json'))
      return fail(
        'too-large',
        'list-too-large',
        t('This file is too large for your server. Import it on the command line.'),
      )
    if (!response.ok || !response.body) return failureFromProblem(await response.json())
    for await (const line of readJsonLines(response.body.pipeThrough(new TextDecoderStream()))) {
      if ('result' in line) return ok(line.result)
      if ('problem' in line) return failureFromProblem(line.problem)
      onProgress(line.progress)
    }
    return disconnected()
  } catch {
    return disconnected()
  }
}

const disconnected = () =>
  fail('overloaded', 'unavailable', t('We lost the connection. Try again: nothing is imported twice.'))

async function* readJsonLines(stream: ReadableStream<string>): AsyncGenerator<Line> {
  const reader = stream.getReader()
  let rest = ''
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n')
    rest = lines.pop() ?? ''
    yield* lines.map((line) => JSON.parse(line))
  }
}
