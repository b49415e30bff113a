import { createHash } from 'node:crypto'
import { createWriteStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Writable } from 'node:stream'
import { setTimeout as wait } from 'node:timers/promises'
import { S3mini, S3ServiceError } from 's3mini'
import { isDiskFull } from '#lib/db/disk-space'
import { BackupError } from '#lib/db/errors'
import type { BucketSettings } from '#lib/env'
import { hourMs } from '#lib/time/lengths'

/** S3, Backblaze, R2 and Hetzner take this much in one request. Unlike an upload in parts, that leaves nothing behind if it fails. */
const maxBytes = 5e9

const answerTimeoutMs = 30_000
const slowestBytesPerMs = 50

type Purpose = 'list files' | 'save a file' | 'read a file' | 'delete files and their versions'

/** A storage that speaks S3. Each method throws a BackupError that says what to do, and never has the key. */
export class Bucket {
  readonly #settings: BucketSettings
  readonly #signals: AbortSignal[]

  constructor(settings: BucketSettings, signal?: AbortSignal) {
    this.#settings = settings
    this.#signals = signal ? [signal] : []
  }

  /** The paths of all files that start with `prefix`. */
  list(prefix: string): Promise<string[]> {
    return this.#call('list files', async (s3) => found(await s3.listObjects('/', prefix)).map(({ Key }) => Key))
  }

  async upload(path: string, content: Blob): Promise<void> {
    if (content.size > maxBytes) throw new BackupError('A bucket takes backups of up to 5 GB. Use BACKUP_COPY instead.')

    // With this header, the storage refuses a file that was damaged on the way.
    const md5 = createHash('md5')
    await content.stream().pipeTo(new WritableStream({ write: (part) => void md5.update(part) }))
    const headers: Record<string, string> = { 'content-md5': md5.digest('base64') }

    await this.#call(
      'save a file',
      async (s3) => (await s3.putObject(path, content, undefined, undefined, headers)).text(),
      Math.min(hourMs, answerTimeoutMs + Math.ceil(content.size / slowestBytesPerMs)),
    )
  }

  download(path: string, file: string): Promise<void> {
    const save = async (s3: S3mini) => {
      const { body } = await s3.getObjectRaw(path)
      await saveStream(body ?? new Blob().stream(), file)

      // A proxy may end a download early without an error. That must not look like a damaged copy.
      const listed = found(await s3.listObjects('/', path)).find(({ Key }) => Key === path)
      if (Number(listed?.Size) !== (await stat(file)).size)
        throw new BackupError('The download from the bucket is incomplete. Check your connection, and try again.')
    }

    return this.#call('read a file', save, hourMs)
  }

  readText(path: string): Promise<string> {
    return this.#call('read a file', async (s3) => (await s3.getObjectRaw(path)).text())
  }

  /** Deletes each version of the chosen files. Where a storage keeps versions, as Backblaze always does, a plain delete only hides a file. */
  deleteForGood(prefix: string, isChosen: (path: string) => boolean): Promise<void> {
    return this.#call('delete files and their versions', async (s3) => {
      for (const { Key: key, VersionId: versionId } of found(await listVersions(s3, prefix)))
        if (key.startsWith(prefix) && isChosen(key)) await s3.deleteObject({ key, ...(versionId && { versionId }) })
    })
  }

  async #call<T>(purpose: Purpose, work: (s3: S3mini) => Promise<T>, timeoutMs = answerTimeoutMs): Promise<T> {
    const { url, keyId, secret, region } = this.#settings
    const s3 = new S3mini({
      endpoint: url,
      accessKeyId: keyId,
      secretAccessKey: secret,
      region: region ?? regionOf(url),
      fetch: (address, request) => {
        const signal = AbortSignal.any([...this.#signals, AbortSignal.timeout(timeoutMs)])
        return fetchWithRetries(String(address), { ...request, signal })
      },
    })

    return work(s3).catch((error: unknown) => {
      throw error instanceof BackupError ? error : new BackupError(describeFailure(error, purpose))
    })
  }
}

function saveStream(stream: ReadableStream, file: string): Promise<void> {
  return stream
    .pipeTo(Writable.toWeb(createWriteStream(file, { mode: 0o600, flush: true })))
    .catch((error: unknown) => {
      if (!isDiskFull(error)) throw error
      throw new BackupError(
        `There is no room for the backup on the disk with ${dirname(file)}. Make room, or set TMPDIR to a folder on another disk.`,
      )
    })
}

/** The region that requests are signed for. Most storages have it in their address, and the others accept Amazon's first one. */
export function regionOf(url: string): string {
  const { hostname } = new URL(url)
  if (hostname.endsWith('.r2.cloudflarestorage.com')) return 'auto'

  const inAddress =
    /(?:^|\.)([\w-]+)\.(?:amazonaws\.com|backblazeb2\.com|your-objectstorage\.com|wasabisys\.com|scw\.cloud|io\.cloud\.ovh\.net)$/.exec(
      hostname,
    )?.[1]
  return inAddress && inAddress !== 's3' ? inAddress : 'us-east-1'
}

/** R2 has no versions, and answers 501. */
function listVersions(s3: S3mini, prefix: string): ReturnType<S3mini['listObjects']> {
  return s3.listObjects('/', prefix, undefined, { versions: true }).catch((error: unknown) => {
    if (error instanceof S3ServiceError && error.status === 501) return s3.listObjects('/', prefix)
    throw error
  })
}

/** s3mini returns null for the list of a bucket that doesn't exist. */
function found<T>(list: T[] | null): T[] {
  if (!list) throw new S3ServiceError('', 404, 'NoSuchBucket')

  return list
}

/** Storages are busy now and then, and expect another try. */
async function fetchWithRetries(url: string, request: RequestInit): Promise<Response> {
  for (let tries = 1; ; tries++) {
    // If fetch might follow a redirect, it would keep the whole upload in memory.
    const response = await fetch(url, { ...request, redirect: 'error', window: null })
    if (tries === 3 || ![429, 500, 502, 503, 504].includes(response.status)) return response

    await response.body?.cancel()
    await wait(tries * 500)
  }
}

const checkAddress = 'Check the bucket’s address and name, as in s3.example.org/my-bucket.'
/** A key that is limited to one bucket is also refused at any other address. */
const checkKey = `Check the key, and that it may list, read, write and delete in this bucket. ${checkAddress}`
const setRegion = 'Check the key’s ID, or set BACKUP_BUCKET_REGION to the bucket’s region.'

const adviceByCode: Partial<Record<string, string>> = {
  InvalidAccessKeyId: 'Check the key’s ID, and the region in the address. Backblaze’s master key doesn’t work.',
  InvalidBucketName: checkAddress,
  RequestTimeTooSkewed: 'Correct this machine’s clock.',
  AuthorizationHeaderMalformed: setRegion,
  InvalidRegionName: setRegion,
}

const adviceByStatus: Partial<Record<number, string>> = {
  400: 'Check the bucket’s address and key.',
  401: checkKey,
  403: checkKey,
  404: checkAddress,
  405: checkAddress,
  501: checkAddress,
}

/** Further causes of a 403, which no code tells apart from a wrong key. */
const otherCausesOf403: Partial<Record<Purpose, string>> = {
  'save a file': 'At Backblaze, the account may be full: see its Caps & Alerts.',
  'read a file': 'At Backblaze, the day’s downloads may be used up: see its Caps & Alerts.',
  'delete files and their versions': 'At AWS, the key also needs s3:ListBucketVersions and s3:DeleteObjectVersion.',
}

/** Quotes only codes: the text of a storage's answer can repeat the key's ID. */
function describeFailure(error: unknown, purpose: Purpose): string {
  if (error instanceof S3ServiceError) {
    const code = /^[A-Za-z]{1,40}$/.exec(error.code ?? '')?.[0] ?? 'Unknown'
    const advice = adviceByCode[code] ?? adviceByStatus[error.status] ?? 'The storage may be down or full.'
    const otherCause = error.status === 403 && otherCausesOf403[purpose]
    return [`The bucket refused to ${purpose} (${error.status} ${code}).`, advice, otherCause].filter(Boolean).join(' ')
  }

  const { code, cause, name } = error as { code?: unknown; cause?: { code?: unknown }; name: string }
  const reason =
    [code, cause?.code].find((one) => typeof one === 'string') ??
    (name === 'TimeoutError' ? 'no answer' : 'not an answer of S3')
  return `We can’t reach the bucket (${reason}). Check its address, and whether the storage is down.`
}
