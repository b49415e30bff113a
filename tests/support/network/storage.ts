import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { S3mini } from 's3mini'
import { vi } from 'vitest'
import { newId } from '#lib/ids'
import { freePort } from '#tests/support/network/ports'
import { ensureProgram } from '../../../lib/programs/install.mjs'

// SeaweedFS, a real S3 server, on loopback.

export const storageKey = { keyId: 'the-id-of-the-key', secret: 'the/secret+of-the-key' }
export const readOnlyKey = { keyId: 'the-id-of-a-reader', secret: 'the-secret-of-a-reader' }

const credentialsOf = ({ keyId, secret }: typeof storageKey) => [{ accessKey: keyId, secretKey: secret }]

/** The text of `keys.json`. Anyone may read the bucket `public`. */
export const storageKeys = JSON.stringify({
  identities: [
    { name: 'owner', credentials: credentialsOf(storageKey), actions: ['Admin', 'Read', 'List', 'Write'] },
    { name: 'reader', credentials: credentialsOf(readOnlyKey), actions: ['Read', 'List'] },
    { name: 'anonymous', actions: ['Read:public'] },
  ],
})

/** The arguments of `weed`, for a folder that has `keys.json`. */
export const storageArguments = (folder: string, port: number) => [
  ...['-logtostderr', 'server', '-ip=127.0.0.1', `-dir=${folder}`, '-master.peers=none', '-master.telemetry=false'],
  ...[
    '-volume.max=1000',
    '-volume.minFreeSpace=0',
    '-volume.preStopSeconds=0',
    `-filer.localSocket=${folder}/filer.sock`,
  ],
  ...[
    '-s3',
    `-s3.port=${port}`,
    '-s3.port.iceberg=0',
    `-s3.config=${folder}/keys.json`,
    `-s3.localSocket=${folder}/s3.sock`,
  ],
]

const clientOf = (url: string) =>
  new S3mini({ endpoint: url, region: 'us-east-1', accessKeyId: storageKey.keyId, secretAccessKey: storageKey.secret })

/** Waits until the storage takes files. */
export async function createBucket(url: string): Promise<S3mini> {
  const s3 = clientOf(url)
  const create = async () => {
    if (!(await s3.bucketExists())) await s3.createBucket()
    await s3.putObject('ready', 'yes')
    await s3.deleteObject('ready')
  }

  await vi.waitFor(create, { timeout: 100_000, interval: 200 })
  return s3
}

export type Storage = Awaited<ReturnType<typeof startStorage>>

export async function startStorage() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-storage-'))
  writeFileSync(join(folder, 'keys.json'), storageKeys)

  const port = await freePort()
  const inner = ['master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`])
  const ports = await Promise.all([...inner, 's3.port.grpc'].map(async (name) => `-${name}=${await freePort()}`))
  const server = spawn(await ensureProgram('seaweedfs'), [...storageArguments(folder, port), ...ports], {
    cwd: folder,
    stdio: 'ignore',
  })
  const exited = once(server, 'exit')

  return {
    port,
    async aBucket(name = `bucket-${newId()}`) {
      const url = `http://127.0.0.1:${port}/${name}`
      return { s3: await createBucket(url), settings: { url, ...storageKey, region: null } }
    },
    async stop() {
      server.kill('SIGKILL')
      await exited
      rmSync(folder, { recursive: true })
    },
  }
}

/** The name of a daily backup of that time. */
export const backupNameAt = (time: number) =>
  `quorum-${new Date(time).toISOString().replaceAll(':', '')}-daily.backup.gz`
