import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Debian } from '#tests/server/debian'
import { nextDeploy } from '#tests/server/documented-commands'
import { onHost } from '#tests/server/images'
import { Laptop } from '#tests/server/laptop'
import { aLaptopSite, https, patiently, tokenAfter, trustCaddy } from '#tests/server/sites'
import { failure, success, type Typed } from '#tests/server/terminal'
import { freePort } from '#tests/support/network/ports'
import { createBucket, storageKey } from '#tests/support/network/storage'

const query = (server: Debian, sql: string) => {
  server.write('/root/query.sql', sql)
  return server.must(`.data/programs/postgresql-*/bin/psql -At '${server.databaseUrl()}' -f /root/query.sql`)
}

const restoreNotices = (server: Debian, to: string) =>
  server.mailsTo(to).filter((mail) => mail.includes('Restored from a backup'))

test(
  'a lost server comes back from its bucket with one command, and then gets a new domain',
  async () => {
    const { laptop: site, event } = await aLaptopSite()
    await site.rows(`UPDATE "Site" SET "stage" = 'ready'`)
    const port = await freePort()
    const bucketUrl = `http://127.0.0.1:${port}/copies`
    const lost = await Debian.create()
    await lost.addStorage(port)
    await lost.boot()
    const laptop = await Laptop.create(lost)
    await laptop.forward('127.0.0.1', port)
    const deploy = (command: string, typed?: Typed) => laptop.run(command, typed, site.folder)
    const s3 = await createBucket(bucketUrl)
    const copies = async () => (await s3.listObjects())?.map(({ Key }) => Key) ?? []

    // The first deploy offers the bucket, and tries its key.
    await expect.poll(() => trustCaddy(lost), patiently).toBeUndefined()
    const flags =
      '--domain meet.example.org --smtp 127.0.0.1:2525 --smtp-user= --from hello@example.org --organizer olga@example.org'
    await lost.must('echo you:secret | chpasswd')
    const online = await deploy(
      `npm run deploy -- you@meet.example.org ${flags} --copy-to 'test -e /opt/tool -a -e {}'`,
      [
        ['s password:', 'secret'],
        ['Enter skips it', bucketUrl],
        ['The key’s ID', storageKey.keyId],
        ['The secret key', 'a typo'],
        ['or “none”', ''],
        ['The key’s ID', ''],
        ['The secret key', storageKey.secret],
        ['Go ahead', 'yes'],
      ],
    )
    expect(online).toMatchObject(
      success(
        /Check the key.*setup goes on.*monitor watch \S+\/api\/health.*The bucket works.*Fine +Public address, from this computer/s,
      ),
    )
    expect(online.output).not.toMatch(/after the backup|members only/)
    expect(readdirSync(join(laptop.clone, '.data/online'))).toEqual(['newest.backup.gz', 'quorum.env'])
    expect(await lost.run('sudo quorum backup')).toMatchObject(failure(/could not be copied.*BACKUP_COPY/))

    // Ana RSVPs, and the next day's backup is copied.
    await https(lost, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', online.output), name: 'Olga' })
    await https(lost, 'olga', `/api/organize/events/${event.id}/announcement`, { action: 'send-late' })
    await expect.poll(() => lost.mailsTo('ana@example.org'), patiently).toHaveLength(1)
    const [invitation] = lost.mailsTo('ana@example.org')
    await https(lost, 'ana', `/api/invitations/${tokenAfter('invitation', invitation)}`, { name: 'Ana' })
    await expect.poll(() => lost.mailsTo('ana@example.org'), patiently).toHaveLength(2)
    const rsvpPath = `/rsvp/${tokenAfter('rsvp', lost.mailsTo('ana@example.org')[1])}`
    const uids = async (server: Debian) =>
      (await server.must('curl -sSL https://meet.example.org/calendar.ics')).match(/^UID:.*/gm)
    const uidsBefore = await uids(lost)
    expect(uidsBefore).not.toBeNull()

    // Olga hands over to Ana.
    await lost.must('sudo quorum organizer ana@example.org')
    await query(lost, `UPDATE "Person" SET "role" = 'member' WHERE "email" = 'olga@example.org'`)

    const earlier = await copies()
    await query(lost, 'UPDATE "BackupState" SET "dueAt" = now()')
    await expect.poll(copies, { ...patiently, timeout: 200_000 }).toHaveLength(earlier.length + 1)
    const oldFolder = earlier[0]?.split('/')[0] ?? ''
    const seen = await lost.must('journalctl -o cat; cat /proc/[0-9]*/cmdline; sudo quorum doctor || true')
    expect(seen).toMatch(/Fine +Security updates.*Fine +Bucket/s)
    expect(seen + online.output).not.toContain(storageKey.secret)

    // Only the bucket survives.
    await lost.shutDown()
    const server = await Debian.create('fresh')
    await server.addStorage(port)
    await onHost('cp', '-a', `${lost.root}/opt/storage/data`, `${server.root}/opt/storage`)
    await server.boot()
    laptop.connectTo(server)
    const deployToNew = 'npm run deploy -- root@meet.example.org'

    await server.must('systemctl stop storage')
    expect(await deploy(deployToNew)).toMatchObject(failure(/can’t reach the bucket/))
    await server.must('systemctl start storage')
    await createBucket(bucketUrl)
    expect(await deploy(deployToNew, [['Go ahead', 'no']])).toMatchObject(
      failure(/minutes? old.*\/opt\/tool.*Nothing was changed/s),
    )
    expect(await server.must('ls -A /root /var/lib; command -v npm || true')).not.toMatch(/quorum|npm/)

    const back = await deploy(deployToNew, [['Go ahead', 'yes']])
    expect(back).toMatchObject(
      success(new RegExp(`downloading ${oldFolder}/\\S+-daily.*old folder ${oldFolder}.*The bucket works`, 's')),
    )
    await trustCaddy(server)
    expect(await https(server, 'ana', rsvpPath)).toContain('Launch night')
    expect(await uids(server)).toEqual(uidsBefore)
    await expect
      .poll(() => restoreNotices(server, 'ana@example.org'), patiently)
      .toEqual([expect.stringContaining('Launch night')])
    expect([lost, server].flatMap((one) => restoreNotices(one, 'olga@example.org'))).toEqual([])
    expect((await copies()).filter((path) => !path.startsWith(oldFolder))).not.toEqual([])
    expect(await server.must('sudo quorum --version; head -1 docs/operating.md')).toMatch(
      /Commit: .*Manual: .*# Operating/s,
    )

    // Caddy comes back when it dies. If it has no certificate, a deploy makes it ask again.
    await server.must('systemctl kill --kill-whom=main --signal=KILL caddy')
    await expect.poll(() => https(server, 'ana', rsvpPath), patiently).toContain('Launch night')
    await server.must(`curl -sS -X DELETE http://localhost:2019/config/apps/http`)
    expect(await deploy(nextDeploy)).toMatchObject(success(/nothing is new.*asks again.*Fine +Public address/s))

    // After two new domains, links redirect, and mail providers get none.
    for (const domain of ['club', 'coffee']) await server.must(`sudo quorum setup --domain ${domain}.example.org --yes`)
    expect(await query(server, `SELECT "role" FROM "Person" WHERE "email" = 'olga@example.org'`)).toBe('member\n')
    const answerTo = (args: string) => server.must(`curl -sS -o /dev/null -w '%{http_code} %{redirect_url}' ${args}`)
    for (const domain of ['meet', 'club'])
      expect(await answerTo(`'https://${domain}.example.org${rsvpPath}?a=1'`)).toBe(
        `308 https://coffee.example.org${rsvpPath}?a=1`,
      )
    expect(await uids(server)).toEqual(uidsBefore)
    const unsubscribe = `https://meet.example.org/api/unsubscribe/${tokenAfter('api/unsubscribe', invitation)}`
    expect(await answerTo(`-d List-Unsubscribe=One-Click ${unsubscribe}`)).toBe('200 ')
    for (const path of ['/api/mail/inbound', '/api/mail/inbound/mime'])
      expect(await answerTo(`-d x https://meet.example.org${path}`)).toBe(
        await answerTo(`-d x https://coffee.example.org${path}`),
      )
    expect(await deploy(nextDeploy)).toMatchObject(success(/The bucket works.*coffee.example.org answers/s))
    const settings = readFileSync(join(laptop.clone, '.data/online/quorum.env'), 'utf8')
    expect(settings).toContain('EARLIER_DOMAINS="meet.example.org,club.example.org"')

    // Another loss, which the database survives. A successor has only the settings, and the database keeps its newer data.
    await query(server, `UPDATE "Event" SET "title" = 'Newer than any backup'`)
    const databaseUrl = server.databaseUrl()
    await server.must(
      `systemctl disable --now quorum && mv /var/lib/quorum /var/lib/database &&
       rm -r /etc/quorum.env /etc/systemd/system/quorum.service* /var/lib/quorum-deploy && : > /etc/caddy/quorum.caddy &&
       systemd-run --quiet --uid=quorum $PWD/.data/programs/postgresql-*/bin/postgres -D /var/lib/database/postgres -p ${new URL(databaseUrl).port} -k /tmp`,
    )
    for (const name of ['online', 'server']) rmSync(join(laptop.clone, '.data', name), { recursive: true })
    writeFileSync(join(laptop.clone, 'handed.env'), `${settings}DATABASE_URL=${databaseUrl}\n`)
    expect(
      await deploy(`${deployToNew} --env-file=handed.env`, [
        ['Which is the live site’s', '1'],
        ['Go ahead', 'yes'],
      ]),
    ).toMatchObject(success(/has data, so no backup is restored/))
    expect(await server.must(`curl -sSL -b '' https://meet.example.org${rsvpPath}`)).toContain('Newer than any backup')

    // The last loss leaves only the bucket's key, which a volunteer with a fresh clone types when setup asks.
    await server.must(
      `systemctl disable --now quorum && : > /etc/caddy/quorum.caddy &&
       rm -r /var/lib/quorum /etc/quorum.env /etc/systemd/system/quorum.service* /var/lib/quorum-deploy`,
    )
    for (const name of ['online', 'server']) rmSync(join(laptop.clone, '.data', name), { recursive: true })
    const key: Typed = [
      ['Enter skips it', bucketUrl],
      ['The key’s ID', storageKey.keyId],
      ['The secret key', storageKey.secret],
    ]
    const stopped = await deploy(`${deployToNew} ${flags}`, [...key, ['without restoring them', '']])
    expect(stopped).toMatchObject(failure(/has copies of meet.example.org.*--bucket-folder quorum_/s))

    const advisedFlag = /--bucket-folder \S+/.exec(stopped.output)?.[0]
    const keepKey: Typed = [
      ['or “none”', ''],
      ['The key’s ID', ''],
      ['The secret key', ''],
    ]
    const withoutSecret = await deploy(`${deployToNew} ${flags} ${advisedFlag}`, [
      ...key,
      ...keepKey,
      ['Go ahead', 'yes'],
    ])
    expect(withoutSecret).toMatchObject(
      success(/Links in sent emails will stop.*also has the folder.*The bucket works/s),
    )
    expect(withoutSecret.output).not.toContain('delete the bucket’s')
    expect(await query(server, 'SELECT DISTINCT "title" FROM "Event"')).toBe('Newer than any backup\n')
  },
  40 * 60_000,
)
