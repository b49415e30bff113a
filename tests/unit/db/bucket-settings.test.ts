import { expect, it } from 'vitest'
import { regionOf } from '#lib/db/backup/bucket'
import { bucketSettingsOf, readEnv } from '#lib/env'

const withKey = (BACKUP_BUCKET_URL: string) =>
  readEnv({ BACKUP_BUCKET_URL, BACKUP_BUCKET_KEY_ID: 'id', BACKUP_BUCKET_SECRET: 'secret' }, null)

it.each([
  ['https://s3.eu-central-003.backblazeb2.com/copies', 'eu-central-003'],
  ['https://0123abcd.eu.r2.cloudflarestorage.com/copies/', 'auto'],
  ['https://copies.fsn1.your-objectstorage.com', 'fsn1'],
  ['https://copies.s3.eu-west-1.amazonaws.com', 'eu-west-1'],
  ['https://copies.s3.amazonaws.com', 'us-east-1'],
  ['http://storage:8333/copies', 'us-east-1'],
])('accepts %s, and signs for %s', (url, region) => {
  expect([withKey(url).ok, regionOf(url)]).toEqual([true, region])
})

it.each([
  'copies',
  'https:/s3.example.org/copies',
  's3://copies',
  'http://s3.example.org/copies',
  'https://id:secret@s3.example.org/copies',
  'https://s3.example.org/copies/folder',
])('refuses the address %s', (url) => {
  expect(withKey(url)).toEqual({ ok: false, problems: [expect.stringMatching(/^BACKUP_BUCKET_URL must/)] })
})

it('takes an address without https://', () => {
  const BACKUP_BUCKET_URL = 's3.example.org/copies'

  expect(withKey(BACKUP_BUCKET_URL).ok).toBe(true)
  expect(bucketSettingsOf({ BACKUP_BUCKET_URL, BACKUP_BUCKET_KEY_ID: 'id', BACKUP_BUCKET_SECRET: 'secret' })?.url).toBe(
    'https://s3.example.org/copies',
  )
})

it('needs both parts of the key', () => {
  expect(readEnv({ BACKUP_BUCKET_URL: 'https://s3.example.org/copies' }, null)).toMatchObject({
    problems: { length: 2 },
  })
})

it('has no bucket in local mode', () => {
  expect(withKey('https://s3.example.org/copies')).toMatchObject({ env: { mode: 'local', backupBucket: null } })
})
