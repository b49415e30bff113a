import { createHmac, randomBytes } from 'node:crypto'
import { newClient } from '#lib/db/connection'
import type { Env } from '#lib/env'
import { hourMs } from '#lib/time/lengths'
import type { Bucket } from './bucket.ts'
import { backupTimeOf } from './save-and-rotate.ts'

// Each new or restored database has its own folder in the bucket, so that none can delete another's copies. Its name is
// quorum_DOMAIN_DAY_SITE_RANDOM, where SITE is a hash of the site's secret.

type Site = Pick<Env, 'siteUrl' | 'secret'>

/** A backup in the bucket. `path` is `folder/name`. */
export type BucketCopy = { path: string; folder: string; name: string; madeAt: Date }

const domainOf = ({ siteUrl }: Site) => new URL(siteUrl).hostname.replace(/[^a-z\d.-]/g, '-')
const hashOf = (secret: string) => createHmac('sha256', secret).update('bucket folder').digest('hex').slice(0, 8)

export const isNamedForSecret = (folder: string, secret = ''): boolean => folder.includes(`_${hashOf(secret)}_`)

export function newFolderName(site: Site, now: Date): string {
  return [
    'quorum',
    domainOf(site),
    now.toISOString().slice(0, 10),
    hashOf(site.secret),
    randomBytes(4).toString('hex'),
  ].join('_')
}

/**
 * This database's folder. A new secret starts another, so that the settings always find it. Uses plain SQL, as
 * `npm run backup` may have no Prisma client.
 */
export async function ensureOwnFolder(env: Env, now: Date): Promise<string> {
  const client = newClient(env.directUrl, 'quorum-backup')
  await client.connect()
  try {
    const { rows } = await client.query(
      `INSERT INTO public."BackupState" AS s ("dueAt", "bucketFolder") VALUES ($1, $2)
       ON CONFLICT ("id") DO UPDATE SET "bucketFolder" = CASE WHEN strpos(s."bucketFolder", $3) > 0 THEN s."bucketFolder" ELSE $2 END
       RETURNING "bucketFolder"`,
      [now, newFolderName(env, now), `_${hashOf(env.secret)}_`],
    )
    return rows[0].bucketFolder
  } finally {
    await client.end()
  }
}

/** Null for a file that Quorum didn't put there. */
export function parseCopyPath(path: string): BucketCopy | null {
  const [, folder = '', name = ''] = /^(quorum_[\w.-]+)\/(.*)$/.exec(path) ?? []
  const madeAt = backupTimeOf(name)

  return madeAt && { path, folder, name, madeAt }
}

/** The copies in one folder or in all, newest first. One from the future, made while a clock was ahead, doesn't count. */
export async function listCopies(bucket: Bucket, now: Date, folder?: string): Promise<BucketCopy[]> {
  const paths = await bucket.list(folder ? `${folder}/` : 'quorum_')

  return paths
    .flatMap((path) => parseCopyPath(path) ?? [])
    .filter(({ madeAt }) => +madeAt < +now + hourMs)
    .sort((left, right) => +right.madeAt - +left.madeAt)
}

/** The newest copy in each folder that is named for the site's secret or its domain, newest first. */
export async function findNewestCopies(bucket: Bucket, site: Site, now = new Date()): Promise<BucketCopy[]> {
  const newest = firstOfEach(await listCopies(bucket, now), ({ folder }) => folder)

  return newest.filter(
    ({ folder }) => isNamedForSecret(folder, site.secret) || folder.startsWith(`quorum_${domainOf(site)}_`),
  )
}

/** Takes and returns copies newest first. */
export function newestOfEachSecret(copies: BucketCopy[]): BucketCopy[] {
  return firstOfEach(copies, ({ folder }) => folder.split('_').at(-2))
}

function firstOfEach(copies: BucketCopy[], groupOf: (copy: BucketCopy) => unknown): BucketCopy[] {
  return [...Map.groupBy(copies, groupOf).values()].flatMap((group) => group.slice(0, 1))
}
