import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { release, releaseClone } from '#tests/bench/clone'
import { Debian, smtpPassword } from '#tests/server/debian'
import { firstDeploy, nextDeploy } from '#tests/server/documented-commands'
import { Laptop } from '#tests/server/laptop'
import { aLaptopSite, https, patiently, tokenAfter, trustCaddy } from '#tests/server/sites'
import { type Finished, failure, success, type Typed } from '#tests/server/terminal'
import { pack } from '#tests/support/sites/installed'

/** The build that serves, the one that a reboot would start, and the tarballs. */
async function buildsOn(server: Debian): Promise<string[]> {
  const found = await server.must(
    'cat /var/lib/quorum/site-3000.json node_modules/quorum/.next/package/packed.json; ls packages',
  )

  return [...found.matchAll(/(?<="build":".next\/builds\/)\w+|\w{16}(?=\.tgz)/g)].flat()
}

/** Asks for a page again and again while `work` runs. Returns the statuses that it got. */
async function statusesDuring(server: Debian, work: () => Promise<void>): Promise<string[]> {
  const ask = 'curl -s -o /dev/null -w "%{http_code}\\n" https://meet.example.org/events'
  server.write('/root/ask.sh', `while :; do ${ask}; sleep 0.05; done > /root/statuses`)
  await server.must('systemd-run --quiet --unit=ask sh /root/ask.sh')
  await work()
  await server.must('systemctl stop ask')

  return [...new Set(server.read('/root/statuses').trim().split('\n'))]
}

test(
  'a community goes online with one command, and is upgraded with the same, also on bad days',
  async () => {
    const { laptop: site, event } = await aLaptopSite()
    const server = await Debian.create('fresh')
    const laptop = await Laptop.create(server)
    const deploy = (command: string, typed?: Typed): Promise<Finished> => laptop.run(command, typed, site.folder)
    const going = async () => JSON.parse(await https(server, 'visitor', `/api/events/${event.slug}`)).going
    await server.boot()

    // Nothing is installed without sudo, without sshd, or by a dry run.
    await server.must('echo you:secret | chpasswd')
    expect(await deploy('npm run deploy -- meetup', [['password:', 'secret']])).toMatchObject(
      failure(/the server has no sudo/),
    )
    await server.must('systemctl stop ssh')
    expect(await deploy(firstDeploy)).toMatchObject(failure(/ssh can’t sign in to root@meet.example.org/))
    await server.must('systemctl start ssh')
    expect(await deploy('npm run deploy -- root@meet.example.org --dry-run')).toMatchObject(
      success(/Debian.*still the sample, so it stays behind.*dry run/s),
    )
    expect(await server.must('ls -A /root /var/lib; command -v npm caddy || true')).not.toMatch(/quorum|npm|caddy/)

    // The mail server refuses the password. Files and answers stay text, and the backup stays private.
    await site.rows(`UPDATE "Site" SET "stage" = 'ready'`)
    server.write('/opt/smtp/refuses', '')
    writeFileSync(join(laptop.clone, '.data/my password'), smtpPassword)
    const flags = `--smtp 127.0.0.1:2525 --smtp-user="-o'x \\$(reboot)" --smtp-password-file '.data/my password' --from hello@example.org --organizer olga@example.org --yes`
    const withFlags = `npm run deploy -- root@meet.example.org ${flags}`
    expect(await deploy(withFlags)).toMatchObject(
      failure(/moves along.*Problem +Mail server.*Wrong password.*run the same command again/s),
    )
    expect(await server.runAsYou('cat /var/lib/quorum-deploy/unfinished/community.backup.gz')).toMatchObject(
      failure(/Permission denied/),
    )
    expect(await server.must('ls -A /root')).not.toContain('quorum')
    await server.must('rm /opt/smtp/refuses')

    // The connection is lost during the restore.
    expect(
      await deploy(withFlags, [[' s  Restore the backup', () => setTimeout(laptop.cutConnection, 1_500)]]),
    ).toMatchObject(failure(/connection .* was lost/))
    expect(server.read('/etc/quorum.env')).toContain(encodeURIComponent("-o'x $(reboot)"))

    // The manual's command finishes the job, with the backup from before. The certificate only causes a warning.
    await site.rows(`UPDATE "Event" SET "title" = 'Changed on the laptop'`)
    const questions = [
      '[meet.example.org]',
      'SMTP server',
      'SMTP user',
      'SMTP password',
      'Send email from',
      'email address',
      'Enter skips it',
    ]
    const online = await deploy(firstDeploy, [
      ...questions.map((question): [string, string] => [question, '']),
      ['Go ahead', 'yes'],
    ])
    expect(online).toMatchObject(
      success(
        /continues.*Your site is at https:..meet.example.org.*sign-in\/link\S+\s+From now on, the laptop’s copy.*Browsers won’t trust it/s,
      ),
    )
    expect(online.output).not.toContain(smtpPassword)
    expect(
      await server.must('find /var/lib/quorum-deploy /root /srv/quorum -name "*.backup.gz" -o -name smtp-password'),
    ).toBe('')

    // Olga signs in and invites Ana, who RSVPs.
    await trustCaddy(server)
    expect(await https(server, 'visitor', `/api/events/${event.slug}`)).toContain('Launch night')
    await https(server, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', online.output), name: 'Olga' })
    await https(server, 'olga', `/api/organize/events/${event.id}/announcement`, { action: 'send-late' })
    await expect.poll(() => server.mailsTo('ana@example.org'), patiently).toHaveLength(1)
    await https(server, 'ana', `/api/invitations/${tokenAfter('invitation', server.mailsTo('ana@example.org')[0])}`, {
      name: 'Ana',
    })
    expect(await going()).toBe(1)

    // The server's command works from any folder, as the site's account.
    expect((await server.runAsYou('sudo quorum doctor')).output).toMatch(/Fine +Health.*Fine +Pictures/s)
    expect(
      await server.runAsYou('cd /tmp; sudo quorum backup here; sudo stat -c %U here /usr/local/bin/quorum'),
    ).toMatchObject(success(/\nquorum\nroot\n$/))
    expect(await server.run('cd /root && sudo quorum import people.csv')).toMatchObject(
      failure(/may not use \/root\/people.csv. Use a path in \/tmp/),
    )
    expect(await server.runAsYou('sudo quorum organizer')).toMatchObject(
      failure(/: sudo quorum organizer you@example.org/),
    )

    // The laptop gets the newest backup, but no file that the site's account can only point to.
    await server.must('ln -s /etc/shadow /var/lib/quorum/backups/quorum-9.backup.gz')
    const newest = /\S+\.backup\.gz/.exec(await server.must('sudo quorum backup'))?.[0]
    expect(await deploy(nextDeploy)).toMatchObject(success(/nothing is new.*Fine +Public address, from this computer/s))
    expect(readFileSync(join(laptop.clone, '.data/online/newest.backup.gz'))).toEqual(
      readFileSync(server.root + newest),
    )
    expect(await laptop.git('status', '--porcelain')).toBe('')
    expect(await https(server, 'olga', '/organize')).toContain('sudo quorum setup')

    // An upgrade with a migration fails no request, and runs nothing as root that the site's account has changed.
    const first = await laptop.git('rev-parse', '--short=9', 'HEAD')
    const [firstBuild] = await buildsOn(server)
    mkdirSync(join(laptop.clone, 'prisma/migrations/99990101000000_next'))
    const second = await laptop.commitLine(
      'prisma/migrations/99990101000000_next/migration.sql',
      'CREATE TABLE "Next" ("id" int);',
    )
    await server.must(
      `cd /opt/node/bin && mv node real && printf '#!/bin/sh\\nid -un >> /var/lib/quorum/ran-as\\nexec /opt/node/bin/real "$@"\\n' > node && chmod 755 node`,
    )
    const statuses = await statusesDuring(server, async () => {
      expect(await deploy(nextDeploy)).toMatchObject(
        success(new RegExp(`commit ${second} .* replaces commit ${first} .* is running`, 's')),
      )
    })
    expect(statuses).toEqual(['200'])
    expect(server.read('/var/lib/quorum/ran-as')).toMatch(/^(quorum\n)+$/)
    await server.must('mv /opt/node/bin/real /opt/node/bin/node')
    const builds = await buildsOn(server)
    expect(builds).toEqual(Array(3).fill(builds[0]))
    expect(builds[0]).not.toBe(firstBuild)

    // A broken package is put back, so a reboot starts the old one.
    await laptop.commitLine('lib/http/server/server.ts', "throw new Error('Broken on purpose')")
    expect(await deploy(nextDeploy)).toMatchObject(
      failure(/Broken on purpose.*The old version is installed, and serves/s),
    )
    await server.shutDown()
    await server.boot()
    await expect.poll(going, patiently).toBe(1)
    expect(await buildsOn(server)).toEqual(builds)

    // Going back takes a flag. The job outlives its connection.
    await laptop.git('checkout', first)
    expect(await deploy(nextDeploy)).toMatchObject(failure(/doesn’t include.*--force/s))
    expect(await deploy('npm run deploy -- --force', [['Installing the package', laptop.cutConnection]])).toMatchObject(
      failure(/was lost/),
    )
    expect(await deploy('npm run deploy -- --force')).toMatchObject(success(/nothing is new/))
    expect(await buildsOn(server)).toEqual(Array(3).fill(firstBuild))
    expect(await going()).toBe(1)
  },
  40 * 60_000,
)

/** A server on which the package of this commit was set up by hand, and Olga is signed in. */
async function aServerWith(commit: string): Promise<{ server: Debian; laptop: Laptop }> {
  const server = await Debian.create()
  const laptop = await Laptop.create(server)
  const { tarball } = await pack((await releaseClone(commit)) ?? '', server.root)
  server.write('/srv/quorum/old.tgz', readFileSync(tarball))
  server.write('/etc/sudoers.d/you', 'you ALL=(ALL:ALL) ALL\n')
  await server.boot()
  await expect.poll(() => trustCaddy(server), patiently).toBeUndefined()

  const flags =
    '--domain meet.example.org --smtp 127.0.0.1:2525 --from hello@example.org --organizer olga@example.org --yes'
  const setUp = await server.must(
    `echo you:secret | chpasswd && npm install --prefix . ./*.tgz && sudo npx quorum setup ${flags}`,
  )
  await https(server, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', setUp) })

  return { server, laptop }
}

test(
  `a second laptop upgrades a site of ${release.name} while it serves, with one password for ssh and one for sudo`,
  async () => {
    const { server, laptop } = await aServerWith(release.commit)
    const settings = server.read('/etc/quorum.env')

    // An upgrade doesn't turn security updates on, so doctor must say that they are off.
    await server.must('systemctl disable apt-daily-upgrade.timer')

    // Another deploy has the lock, until this one says that it waits.
    await server.must(
      'mkdir /var/lib/quorum-deploy && systemd-run --quiet --unit=other flock /var/lib/quorum-deploy/lock sleep infinity',
    )
    let upgraded: Finished = { code: -1, output: '' }
    const statuses = await statusesDuring(server, async () => {
      upgraded = await laptop.run('npm run deploy -- meetup', [
        ['s password:', 'secret'],
        ['[sudo] password', 'secret'],
        ['Another deploy is running', () => void server.run('systemctl stop other')],
      ])
    })

    expect(upgraded).toMatchObject(
      success(new RegExp(`replaces version ${release.name} .*Waiting for it.*A reload follows.* is running`, 's')),
    )
    expect(statuses).toEqual(['200'])
    expect(upgraded.output.match(/password\b/g)).toHaveLength(2)
    expect(upgraded.output).toMatch(/package.tgz +100%/)
    expect(server.read('/etc/quorum.env')).toBe(settings)
    expect(readFileSync(join(laptop.clone, '.data/online/quorum.env'), 'utf8')).toContain(settings)
    expect(await https(server, 'olga', '/api/own-data')).toContain('olga@example.org')
    expect(await server.must('ls -A /home/you')).not.toContain('quorum')
    expect(existsSync(`${server.root}/var/lib/quorum-deploy/before`)).toBe(false)
    for (const command of ['sudo quorum doctor', 'sudo -u quorum npx quorum doctor'])
      expect((await server.run(command)).output).toMatch(/Fine +Health.*Problem +Security updates/s)
  },
  40 * 60_000,
)

/** 0.14.0. Any release before the previous one would do. */
const olderCommit = 'f259acd7'

test(
  'a site of an older release is stopped for its upgrade, and never starts on the new schema',
  async () => {
    const { server, laptop } = await aServerWith(olderCommit)
    const deploy = () => laptop.run('npm run deploy -- root@meet.example.org')
    const installed = () => server.must('sudo quorum --version')
    const events = () => https(server, 'visitor', '/api/events')
    const oldBuild = basename(
      JSON.parse(server.read('/srv/quorum/node_modules/quorum/.next/package/packed.json')).build,
    )
    await https(server, 'olga', '/api/organize/events', {
      title: 'Planned before the upgrade',
      date: `${new Date().getFullYear() + 1}-02-11`,
      startTime: '18:00',
      endTime: '19:00',
      timeZone: 'America/Los_Angeles',
      mode: 'online',
    })

    // The new version refuses a setting before it migrates, so the old one comes back.
    const settings = server.read('/etc/quorum.env')
    server.write('/etc/quorum.env', `${settings}\nMAIL_URL=smtp://127.0.0.1:2525?pool=off\n`)
    expect(await deploy()).toMatchObject(
      failure(/skips a release.*true or false.*The old version is installed, and serves/s),
    )
    expect(await buildsOn(server)).toEqual(Array(3).fill(oldBuild))

    // A site that was stopped stays so, since another server may have migrated meanwhile.
    await server.must('systemctl stop quorum')
    expect(await deploy()).toMatchObject(failure(/true or false.*The site is stopped.*the first upgraded server/s))
    expect((await server.run('systemctl is-active quorum')).output).toMatch(/^(inactive|failed)\n$/)
    server.write('/etc/quorum.env', settings)
    await server.must(`npm install --prefix . ./packages/${oldBuild}.tgz && systemctl start quorum`)
    await expect.poll(events, patiently).toBeTruthy()

    // It fails after some migrations, so the site stays stopped.
    const working = await laptop.git('rev-parse', 'HEAD')
    mkdirSync(join(laptop.clone, 'prisma/migrations/99990101000000_broken'))
    await laptop.commitLine('prisma/migrations/99990101000000_broken/migration.sql', 'SELECT broken_on_purpose;')
    const failed = await deploy()
    expect(failed).toMatchObject(failure(/broken_on_purpose.*The site is stopped/s))
    expect((await server.run('systemctl is-active quorum')).output).toMatch(/^(inactive|failed)\n$/)
    expect(await installed()).not.toContain('Quorum 0.14.0')

    // The manual's way back works with the files that the deploy named.
    const [oldPackage, backup] = ['The old package', 'The backup'].map(
      (label) => new RegExp(`${label}: (\\S+)`).exec(failed.output)?.[1],
    )
    const installOld = `npm install --prefix . ${oldPackage}`
    await server.must(
      `mv /var/lib/quorum/postgres /var/lib/quorum/postgres.new && ${installOld} && sudo quorum restore ${backup} && systemctl start quorum`,
    )
    await expect.poll(events, patiently).toBeTruthy()
    expect(await installed()).toContain('Quorum 0.14.0')

    // A reload by hand is refused, and the old site keeps serving.
    const newPackage = (await server.must(`ls -t packages/*.tgz | grep -v ${oldBuild} | head -n 1`)).trim()
    const statuses = await statusesDuring(server, async () => {
      expect((await server.run(`npm install --prefix . ./${newPackage} && systemctl reload quorum`)).code).toBe(1)
    })
    expect(statuses).toEqual(['200'])
    expect(await server.must('journalctl -u quorum -n 20 -o cat')).toMatch(/older than .*systemctl restart quorum/s)
    await server.must(installOld)

    // A deploy that works stops the old site by itself.
    await laptop.git('checkout', working)
    expect(await deploy()).toMatchObject(success(/replaces version 0.14.0 .*skips a release.* is running/s))
    const link = await server.must('sudo quorum organizer olga@example.org')
    await https(server, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', link) })
    expect(await https(server, 'olga', '/organize/events')).toContain('Planned before the upgrade')
  },
  40 * 60_000,
)
