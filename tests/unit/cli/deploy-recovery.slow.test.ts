import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { newFolderName } from '#lib/db/backup/bucket-folders'
import { dayMs } from '#lib/time/lengths'
import type { Typed } from '#tests/server/terminal'
import { freePort } from '#tests/support/network/ports'
import { backupNameAt, readOnlyKey, type Storage, startStorage, storageKey } from '#tests/support/network/storage'
import {
  currentServer,
  deploy,
  failure,
  fileOf,
  first,
  newServer,
  prepareStandIns,
  read,
  success,
} from './deploy-stand-ins.ts'

// What `npm run deploy` saves on the laptop, and how it brings a site back. tests/server has the server's part.
// @not-in-check because it starts the command in a new process each time, and an S3 server.

beforeEach(prepareStandIns)

const site = { siteUrl: 'https://meet.example.org', secret: 'Zk3vQ8wLr5Tn1Yb7Hc2Xe9Md4Ps6Ua0Jg' }
const settings = `SITE_URL=${site.siteUrl}
NEXTAUTH_SECRET=${site.secret}
MAIL_URL=smtp://127.0.0.1:2525
MAIL_FROM=hello@example.org
ORGANIZER_EMAIL=olga@example.org
`
const savedSettings = '.data/online/quorum.env'
const savedBackup = '.data/online/newest.backup.gz'
const uploadedBackup = 'last-upload/community.backup.gz'
const bytesOf = (name: string) => readFileSync(fileOf(name))

function aBackup(daysOld: number, migrations: string[] = []) {
  const head = { quorum: 1, madeAt: new Date(Date.now() - daysOld * dayMs), migrations }

  return gzipSync(`${JSON.stringify(head)}\n{"sequences":[],"tables":0,"rows":0}\n`)
}

/** A deploy with nothing new, to a server that has these files. */
function deployToLiveSite(text: string, backup: Buffer) {
  mkdirSync(fileOf('left'), { recursive: true })
  writeFileSync(fileOf('left/settings'), text)
  writeFileSync(fileOf('left/backup'), backup)

  return deploy(first, currentServer)
}

async function expectRefusal(args: string[], message: RegExp, variables = {}): Promise<void> {
  rmSync(fileOf('uploaded'), { force: true })

  expect(await deploy([...first, ...args], newServer, variables)).toMatchObject(failure(message))
  expect([read('uploaded'), readdirSync(fileOf('tmp'))]).toEqual(['', []])
}

it('saves the settings and the backup for their owner, with one sudo, and only warns of the public address', async () => {
  const backup = aBackup(1)

  expect(await deployToLiveSite(settings, backup)).toMatchObject(
    success(/nothing is new.*the backup of \w+ \d+, .*passwords and people’s data.*can’t reach meet.example.org/s),
  )

  expect(read(savedSettings)).toContain(settings)
  expect(bytesOf(savedBackup)).toEqual(backup)
  expect(['.data/online', savedSettings, savedBackup].map((name) => statSync(fileOf(name)).mode & 0o777)).toEqual([
    0o700, 0o600, 0o600,
  ])
  expect(read('calls').match(/sudo/g)).toHaveLength(1)
  expect(readdirSync(fileOf('server'))).toEqual([])
})

it('keeps the saved files if the new ones are damaged, another site’s, or out of reach', async () => {
  await deployToLiveSite(settings, aBackup(2))
  const before = [savedSettings, savedBackup].map(bytesOf)

  for (const [text, backup, warning] of [
    [settings, aBackup(0).subarray(0, 60), /Warning.*is damaged/],
    [settings.slice(0, 90), aBackup(0), /Warning.*missing or invalid/],
    [settings.replace('Zk3', 'Zk4'), aBackup(0), /Warning.*another secret or domain/],
    [settings.replace('meet.', 'other.'), aBackup(0), /Warning.*another secret or domain/],
  ] as const)
    expect(await deployToLiveSite(text, backup)).toMatchObject(success(warning))
  expect(await deploy(first, currentServer, { INSTALL_STATUS: '1' })).toMatchObject(success(/Warning: sudo refused/))

  expect([savedSettings, savedBackup].map(bytesOf)).toEqual(before)
  expect(readdirSync(fileOf('.data/online'))).toHaveLength(2)

  await deployToLiveSite(`${settings.replace('meet.', 'new.')}EARLIER_DOMAINS=meet.example.org`, aBackup(0))
  expect(read(savedSettings)).toContain('new.example.org')
})

it('brings the site back from the saved files, unless --backup names another', async () => {
  await deployToLiveSite(`${settings}BACKUP_COPY=restic backup {}\nRESTIC_PASSWORD=hunter2\n`, aBackup(3))
  writeFileSync(fileOf('port.env'), 'PORT=3001')

  const back = await deploy(['--yes'], newServer, { QUORUM_ENV_FILE: fileOf('port.env') })

  expect(back).toMatchObject(
    success(
      /no bucket.*--env-file=FILE.*3 days old.*were erased.*disable --now quorum.*"restic backup \{\}".*RESTIC_PASSWORD/s,
    ),
  )
  expect(back.output).not.toContain('hunter2')
  expect(bytesOf('last-upload/community.backup.gz')).toEqual(bytesOf(savedBackup))
  expect(read('last-upload/settings.env')).toBe(`${read(savedSettings)}PORT="3001"\n`)

  writeFileSync(fileOf('named.gz'), aBackup(9))
  expect(await deploy(['--yes', '--backup', 'named.gz'])).toMatchObject(success(/9 days old.*has a newer backup/s))
  expect(bytesOf('.data/online/not-restored.backup.gz')).toEqual(bytesOf(savedBackup))
  expect(bytesOf('last-upload/community.backup.gz')).toEqual(bytesOf('named.gz'))
})

it('refuses without a backup once a deploy has finished, but not after one that stopped', async () => {
  await deploy(first, newServer, { INSTALL_STATUS: '3' })
  expect(await deploy(['--yes'])).toMatchObject(success(/no community to bring along/))

  await expectRefusal([], /only for trying things.*--backup FILE/s)
})

it('tells a successor’s settings from those that are prepared for a new site', async () => {
  await deployToLiveSite(settings, aBackup(1))
  const variables = { QUORUM_ENV_FILE: fileOf('handed.env') }
  const saved = read(savedSettings)

  writeFileSync(fileOf('handed.env'), saved.replace('Zk3', 'Zk4'))
  await expectRefusal([], /found no backup/, variables)

  rmSync(fileOf('.data'), { recursive: true })
  writeFileSync(fileOf('handed.env'), `\uFEFF${saved.replaceAll('\n', '\r\n')}`, 'utf16le')
  await expectRefusal([], /found no backup/, variables)

  writeFileSync(fileOf('handed.env'), settings)
  expect(await deploy(first, newServer, variables)).toMatchObject(
    success(/no community to bring along.*starts a new site.*--backup/s),
  )
})

it('sends corrected settings again after a recovery that stopped', async () => {
  await deployToLiveSite(settings, aBackup(1))
  await deploy(first, newServer, { INSTALL_STATUS: '3' })
  writeFileSync(fileOf(savedSettings), read(savedSettings).replace('2525', '2587'))

  expect(await deploy(first, { ...newServer, way: 'unfinished' })).toMatchObject(success(/continues/))
  expect(read('last-upload/settings.env')).toContain('2587')
  expect(read('uploaded')).not.toContain('backup.gz')
})

it('gives the saved site another domain only once the old one no longer answers', async () => {
  const port = await freePort()
  const live = createServer((_, response) => response.end('{"status":"ok"}')).listen(port, '127.0.0.1')
  onTestFinished(() => void live.close())
  await once(live, 'listening')
  await deployToLiveSite(settings.replace(site.siteUrl, `http://127.0.0.1:${port}`), aBackup(1))

  await expectRefusal(['--domain=second.example.org'], /still answers.*fresh clone/)

  live.close()
  rmSync(fileOf('left'), { recursive: true })
  writeFileSync(fileOf(savedSettings), `${read(savedSettings)}SETUP_PROXY=own`)
  expect(await deploy([...first, '--domain=second.example.org'])).toMatchObject(
    success(/brings second.example.org back/),
  )
})

it('refuses a backup of a newer version', async () => {
  await deployToLiveSite(settings, aBackup(1, ['99990101000000_next']))

  await expectRefusal([], /made by a newer version/)
})

describe('with a bucket', () => {
  let storage: Storage
  beforeAll(async () => {
    storage = await startStorage()
  }, 600_000)
  afterAll(() => storage.stop())

  const settingsWith = (url: string) =>
    `${settings}BACKUP_BUCKET_URL=${url}\nBACKUP_BUCKET_KEY_ID=${storageKey.keyId}\nBACKUP_BUCKET_SECRET=${storageKey.secret}\n`

  async function aSiteWithBucket() {
    const { s3, settings: bucket } = await storage.aBucket()
    const addCopy = async (folder: string, daysOld: number, content = aBackup(daysOld)) => {
      await s3.putObject(`${folder}/${backupNameAt(Date.now() - daysOld * dayMs)}`, content)
      return { folder, content }
    }
    const addFolder = (daysOld: number, content = aBackup(daysOld), owner = site) =>
      addCopy(newFolderName(owner, new Date()), daysOld, content)

    return { url: bucket.url, text: settingsWith(bucket.url), addCopy, addFolder }
  }

  it('saves a backup on the laptop too, and uploads this site’s newest copy for a successor', async () => {
    const { text, addFolder } = await aSiteWithBucket()
    const newest = await addFolder(0.5)
    await addFolder(20)
    await addFolder(0, aBackup(0), { siteUrl: 'https://other.example.org', secret: 'another' })
    await deployToLiveSite(text, aBackup(0))
    expect(readdirSync(fileOf('.data/online'))).toEqual(['newest.backup.gz', 'quorum.env'])

    rmSync(fileOf('.data'), { recursive: true })
    const back = await deploy(first, newServer, { QUORUM_ENV_FILE: fileOf('left/settings') })

    expect(back).toMatchObject(success(/12 hours old/))
    expect(bytesOf(uploadedBackup)).toEqual(newest.content)
    expect(readdirSync(fileOf('tmp'))).toEqual([])
    expect(back.output + read('calls')).not.toMatch(/of-the-key|another NEXTAUTH_SECRET/)

    const variables = { QUORUM_ENV_FILE: fileOf('handed.env') }
    writeFileSync(fileOf('handed.env'), text.replace('Zk3', 'Zk'))
    await expectRefusal([], /don’t have their secret/, variables)
    expect(await deploy([...first, '--dry-run'], newServer, variables)).toMatchObject(
      success(/had another NEXTAUTH_SECRET/),
    )
    rmSync(fileOf(savedBackup))
    writeFileSync(fileOf('handed.env'), text.replaceAll('BACKUP_', 'export BACKUP_'))
    await expectRefusal([], /no bucket in the settings/, variables)
    await expectRefusal([], /BACKUP_BUCKET_URL is ignored/, variables)
  })

  it('takes the laptop’s backup if copies have stopped, and asks between current folders', async () => {
    const { text, addFolder } = await aSiteWithBucket()
    const older = await addFolder(5)
    expect(await deployToLiveSite(text, aBackup(2))).toMatchObject(
      success(/Warning: The bucket has no copy of the last day/),
    )
    expect(await deploy(first)).toMatchObject(success(/2 days old/))

    await addFolder(0, aBackup(0), { ...site, secret: 'another' })
    const ownFolder = await deploy([], newServer, {}, [
      ['live site’s', '2'],
      ['Go ahead', 'yes'],
    ])
    expect(ownFolder).toMatchObject(success(/2\. .*with your secret.*2 days old/s))

    await addFolder(1)
    await expectRefusal([], /several current folders.*1\. quorum_.*2\. quorum_.*--bucket-folder/s)
    await expectRefusal(['--bucket-folder', 'typo'], /no backup in typo.*quorum_meet/s)
    await deploy([...first, '--bucket-folder', older.folder])
    expect(bytesOf(uploadedBackup)).toEqual(older.content)
    expect(read('arguments')).not.toContain('bucket')
  })

  it('stops at a copy of a newer version, although an older one is complete', async () => {
    const { text, addFolder, addCopy } = await aSiteWithBucket()
    const { folder } = await addFolder(0, aBackup(0, ['99990101000000_next']))
    await addCopy(folder, 1)
    await deployToLiveSite(text, aBackup(2))

    await expectRefusal([], /made by a newer version/)
  })

  it('skips damaged copies for the newest complete backup, in their folder or on the laptop', async () => {
    const { text, addFolder, addCopy } = await aSiteWithBucket()
    const { folder } = await addFolder(0, Buffer.from('Not a backup'))
    await addCopy(folder, 1, Buffer.alloc(0))
    await addCopy(folder, 2, aBackup(2).subarray(0, -20))
    await addFolder(9)
    await deployToLiveSite(text, aBackup(30))
    writeFileSync(fileOf(savedBackup), 'Not a backup')
    await expectRefusal([], /newest.backup.gz is damaged.*Every copy in \S+ is damaged/s)

    const complete = await addCopy(folder, 12)
    writeFileSync(fileOf(savedBackup), aBackup(30))
    expect(await deploy(first)).toMatchObject(success(/12 days old(.*is damaged, so it is skipped){3}/s))
    expect(bytesOf(uploadedBackup)).toEqual(complete.content)

    const onLaptop = aBackup(5)
    writeFileSync(fileOf(savedBackup), onLaptop)
    expect(await deploy(first)).toMatchObject(success(/5 days old/))
    expect(bytesOf(uploadedBackup)).toEqual(onLaptop)
  })

  it('asks for a bucket that was added after the last deploy, and only reads it', async () => {
    const { url, addFolder } = await aSiteWithBucket()
    const { content } = await addFolder(0)
    await deployToLiveSite(settings, aBackup(120))

    const skipped = await deploy([], newServer, {}, [
      ['Enter skips it', ''],
      ['Go ahead', 'no'],
    ])
    expect(skipped).toMatchObject(failure(/To name a bucket.*120 days old/s))

    const back = await deploy([], newServer, {}, [
      ['Enter skips it', (await aSiteWithBucket()).url],
      ['The key’s ID', readOnlyKey.keyId],
      ['The secret key', readOnlyKey.secret],
      ['or “none”', url],
      ['The key’s ID', ''],
      ['The secret key', ''],
      ['Go ahead', 'yes'],
    ])
    expect(back).toMatchObject(success(/has no copies.*minutes? old/s))
    expect(back.output + read('calls')).not.toContain(readOnlyKey.secret)
    expect(bytesOf(uploadedBackup)).toEqual(content)
    for (const value of [site.secret, url, readOnlyKey.secret])
      expect(read('last-upload/settings.env')).toContain(value)
  })

  it('offers this domain’s copies to a fresh clone without the secret, and lets --yes neither take nor ignore them', async () => {
    const { text, addFolder } = await aSiteWithBucket()
    const { folder, content } = await addFolder(1)
    writeFileSync(fileOf('bucket.env'), text.replace(settings, ''))
    const variables = { QUORUM_ENV_FILE: fileOf('bucket.env') }
    const domain = '--domain=meet.example.org'
    const fromFreshClone = (args: string[], typed?: Typed) => {
      rmSync(fileOf('.data'), { recursive: true })
      return deploy(args, newServer, variables, typed)
    }

    await expectRefusal([domain], new RegExp(`stop working.*--bucket-folder ${folder}.*--new-site`, 's'), variables)

    await fromFreshClone([...first, domain, '--bucket-folder', folder])
    expect(bytesOf(uploadedBackup)).toEqual(content)

    expect(await fromFreshClone([...first, domain, '--new-site'])).toMatchObject(success(/starts empty/))
    expect(read('uploaded')).not.toContain('backup.gz')
    expect(read('arguments')).toContain('--new-site')
    await expectRefusal(['--new-site'], /needs a fresh clone/)

    await fromFreshClone(
      ['root@192.0.2.1'],
      [
        ['The site’s domain', 'Meet.example.org'],
        ['with this copy', 'yes'],
      ],
    )
    expect(bytesOf(uploadedBackup)).toEqual(content)

    // Someone started an empty site on the domain weeks ago, so the newest folder may be the wrong one.
    await addFolder(40, aBackup(40), { ...site, secret: 'earlier' })
    expect(await fromFreshClone([...first, domain])).toMatchObject(failure(/2\. quorum_.*--bucket-folder.*--new-site/s))
  })

  it('stops if the bucket can’t be reached, and names the laptop’s backup', async () => {
    await deployToLiveSite(settingsWith(`http://127.0.0.1:${await freePort()}/copies`), aBackup(4))

    await expectRefusal([], /can’t reach the bucket.*--backup \S+newest.backup.gz/s)
    expect(await deploy([...first, '--backup', savedBackup])).toMatchObject(success(/4 days old/))
  })
})
