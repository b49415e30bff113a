import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import sharp from 'sharp'
import { expect, onTestFinished, test } from 'vitest'
import { copyFiles } from '#tests/bench/clone'
import { Debian, smtpPassword } from '#tests/server/debian'
import { commandsOnServer, runCommandsOnLaptop } from '#tests/server/documented-commands'
import { onHost } from '#tests/server/images'
import { aLaptopSite, https, patiently, tokenAfter, trustCaddy } from '#tests/server/sites'
import { pack } from '#tests/support/sites/installed'

const teal = sharp({ create: { width: 900, height: 600, channels: 3, background: 'teal' } })
const cover = (await teal.webp().toBuffer()).toString('base64')

/** Packs the clone, and installs that with the system's own npm. */
async function installPackage(system: Debian, clone: string): Promise<void> {
  const { tarball } = await pack(clone, join(system.root, 'root'))

  await system.must(`npm install /root/${basename(tarball)}`)
}

/** The command that an output has after these words. */
const commandAfter = (words: string, output: string) => output.split(words)[1]?.split(/\r?\n/)[0] ?? 'false'

test(
  'a community moves from a laptop to a server, survives a reboot and an upgrade, and moves again',
  async () => {
    const { laptop, event } = await aLaptopSite()
    const goingAt = async (system: Debian) =>
      JSON.parse(await https(system, 'visitor', `/api/events/${event.slug}`)).going
    const clone = await copyFiles()
    onTestFinished(() => rmSync(clone, { recursive: true }))
    await onHost('cp', '-a', 'node_modules', clone)
    const first = await Debian.create()
    await runCommandsOnLaptop(clone, laptop.folder, first)
    await laptop.stop()
    await first.boot()

    // The documented commands, up to the plan. The mail server's port has a typo, which is corrected at once.
    const fingerprint = () => first.must('find /etc -type f | sort | xargs -d "\\n" cat | sha256sum; ls /var/lib')
    await first.must('sudo true')
    const before = await fingerprint()
    const answers: [string, string][] = [
      ['Domain', 'meet.example.org'],
      ['SMTP server', '127.0.0.1:2526'],
      ['SMTP user', 'hello@example.org'],
      ['SMTP password', smtpPassword],
      ['SMTP server', '127.0.0.1:2525'],
      ['SMTP user', ''],
      ['SMTP password', ''],
      ['Send email from', ''],
      ['email address', 'olga@example.org'],
      ['Enter skips it', ''],
    ]
    const declined = await first.runAsYou(commandsOnServer, [...answers, ['Go ahead', 'no']])
    expect(declined.output).toMatch(/We can’t reach the mail server.*The plan for.*Nothing was changed/s)
    // Debian's npm has skipped sharp's binary, or this test would prove nothing about that.
    expect(await first.must('node --version; ls node_modules/@img')).not.toMatch(/^v2|sharp-linux/)

    // A dry run changes nothing. Nor does a run with another site's domain, or with a mail server that doesn't answer.
    const flags = '--from hello@example.org --organizer olga@example.org'
    const setup = (more: string) => first.run(`npx quorum setup ${flags} ${more}`)
    expect(await setup('--domain meet.example.org --smtp 127.0.0.1:2525 --dry-run')).toMatchObject({
      code: 0,
      output: expect.stringContaining('The plan for'),
    })
    expect(await setup('--domain other.example.org --smtp 127.0.0.1:2525 --yes')).toMatchObject({
      code: 1,
      output: expect.stringContaining('has another site'),
    })
    expect(await setup('--domain meet.example.org --smtp 127.0.0.1:2526 --yes')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/Problem +Mail server/),
    })
    expect(await fingerprint()).toBe(before)

    // The documented commands again, to the end. No browser would trust this Caddy's certificate, and setup says so.
    await first.must('cp *gz /home/you/move')
    const untrusted = await first.runAsYou(commandsOnServer, [...answers, ['Go ahead', 'yes']])
    expect(untrusted).toMatchObject({ code: 1, output: expect.stringMatching(/Browsers won’t trust it.*AAAA/s) })
    expect(untrusted.output).toContain('- the event Launch night')
    expect(untrusted.output).not.toContain(smtpPassword)
    expect(first.mailsTo('olga@example.org').join()).toContain('It works')
    expect(await first.must('stat -c "%a %U %G" /etc/quorum.env; echo ~quorum')).toBe(
      '640 root quorum\n/var/lib/quorum\n',
    )

    // The printed commands work in another folder.
    const doctor = commandAfter('To check the site: ', untrusted.output)
    expect((await first.runAsYou(doctor)).output).toMatch(/Problem +Certificate: Browsers won’t trust it/)
    await trustCaddy(first)
    const signIn = await first.runAsYou(commandAfter('a new link to sign in: ', untrusted.output))

    // A step fails. The next run continues, with the same data and secret.
    const settings = first.read('/etc/quorum.env')
    await first.must('cp /etc/caddy/Caddyfile /root && echo "{" >> /etc/caddy/Caddyfile')
    const failed = await first.run('sudo npx quorum setup --copy-to "false {}" --yes')
    expect(failed).toMatchObject({ code: 1, output: expect.stringContaining('This step failed: Add meet.example.org') })
    const again = commandAfter('run setup again: ', failed.output)
    expect(again).toBe("sudo quorum setup --copy-to 'false {}' --yes")
    await first.must('cp /root/Caddyfile /etc/caddy')

    // A copy that fails only warns.
    expect(await first.must(again)).toMatch(/Warning: this step failed, and setup goes on: Make a backup/)
    const unchanged = ['Domain', 'SMTP server', 'SMTP user', 'SMTP password', 'Send email from', 'email address']
    const repaired = await first.must('sudo npx quorum setup --backup *.backup.gz', [
      ...unchanged.map((question): [string, string] => [question, '']),
      ['Copy backups', '/mnt/other disk'],
      ['Enter skips it', ''],
      ['Go ahead', 'yes'],
    ])
    expect(repaired).toMatch(/Fine +Public address/)
    const trusted = 'NODE_EXTRA_CA_CERTS="/etc/ssl/certs/ca-certificates.crt"\n'
    expect(first.read('/etc/quorum.env')).toBe(`${settings}${trusted}BACKUP_COPY="/mnt/other disk"\n`)
    expect(await first.must('curl -sS https://other.example.org')).toBe('Another site')
    expect(await first.must('curl -sSI http://meet.example.org')).toContain('Location: https://meet.example.org/')

    // The laptop's invitation counts as not sent. Ana gets it now, and RSVPs.
    await https(first, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', signIn.output), name: 'Olga' })
    await https(first, 'olga', `/api/organize/events/${event.id}/announcement`, { action: 'send-late' })
    await expect.poll(() => first.mailsTo('ana@example.org'), patiently).toHaveLength(1)
    await https(first, 'ana', `/api/invitations/${tokenAfter('invitation', first.mailsTo('ana@example.org')[0])}`, {
      name: 'Ana',
    })
    await expect.poll(() => first.mailsTo('ana@example.org'), patiently).toHaveLength(2)
    const rsvpToken = tokenAfter('rsvp', first.mailsTo('ana@example.org')[1])

    // The seat's email has its QR code, and a cover can be uploaded.
    expect(first.mailsTo('ana@example.org')[1]).toMatch(/Subject: Your seat is saved.*Content-Type: image\/png/s)
    const uploadCover = () =>
      https(first, 'olga', `/api/organize/events/${event.id}/cover`, { action: 'save', picture: cover, alt: 'Teal' })
    await uploadCover()

    const { code, output: report } = await first.runAsYou(doctor)
    expect(code, report).toBe(0)
    const named = (label: string) => [...report.matchAll(new RegExp(`^${label} +(.+?):`, 'gm'))].map(([, name]) => name)
    expect(named('Couldn’t check')).toEqual(['Domain', 'Reverse DNS', 'SPF', 'DKIM', 'DMARC'])
    expect(named('Fine')).toEqual([
      'Settings',
      'Health',
      'Certificate',
      'Public address',
      'Mail server',
      'Memory',
      'Node',
      'Pictures',
      'Time zones',
      'Start at boot',
      'Security updates',
      'Backup',
      'Copy of the backup',
    ])

    await first.shutDown()
    await first.boot()
    await expect.poll(() => goingAt(first), patiently).toBe(1)
    // The other disk is in memory, so the reboot has emptied it. `setup` makes its folder again, but no organizer.
    expect(await first.must('sudo npx quorum setup --yes')).not.toContain('/sign-in/')

    // An upgrade makes a backup before its migration, which the running site then copies.
    mkdirSync(join(clone, 'prisma/migrations/99990101000000_next'))
    writeFileSync(join(clone, 'prisma/migrations/99990101000000_next/migration.sql'), 'CREATE TABLE "Next" ("id" int);')
    appendFileSync(join(clone, 'lib/paths.ts'), '// The next version.\n')
    await installPackage(first, clone)
    await first.must('systemctl reload quorum')
    // It can't reach conda-forge, so it keeps Node and PostgreSQL.
    expect(await first.must('journalctl -u quorum -o cat -b')).toMatch(
      /The site keeps version 26.*The site keeps version 18.*the new version is running/s,
    )
    expect(await goingAt(first)).toBe(1)
    await uploadCover()
    expect(first.read('/opt/registry/log')).not.toMatch(/^\/quorum/m)
    await expect.poll(() => first.must('cp /mnt/other\\ disk/*-before-*.gz /root/copy.backup.gz'), patiently).toBe('')

    // Without sharp's binary and the registry, the site runs, and says what it lacks.
    await first.must('systemctl stop registry && rm -r .data/programs/sharp-* && systemctl restart quorum')
    await expect
      .poll(() => https(first, 'olga', '/api/health'), patiently)
      .toMatch(/"status":"degraded".*"check":"pictures"/)
    expect((await first.runAsYou(doctor)).output).toMatch(/Problem +Pictures/)

    // Without SITE_URL, the unit refuses to start.
    const lastSettings = first.read('/etc/quorum.env')
    await first.must('sed -i "s/^/#/" /etc/quorum.env && systemctl restart quorum')
    await expect.poll(() => first.must('journalctl -u quorum -o cat -n 20'), patiently).toContain('SITE_URL is missing')
    await first.shutDown()

    // The second system runs from a clone, and starts from the copy. With the old secret, links in sent emails still work.
    const second = await Debian.create()
    // Without our builds and programs, as after `git clone` and `npm ci`.
    for (const folder of ['.data', '.next']) rmSync(join(clone, folder), { recursive: true, force: true })
    await onHost(
      'sh',
      '-c',
      'find "$0" -mindepth 1 -maxdepth 1 -exec mv -t "$1" {} +',
      clone,
      `${second.root}/srv/quorum`,
    )
    second.write('/root/copy.backup.gz', readFileSync(`${first.root}/root/copy.backup.gz`))
    second.write('/root/old.env', lastSettings)
    await second.boot()
    await expect.poll(() => trustCaddy(second), patiently).toBeUndefined()
    await second.must('sudo npm run setup -- --env-file=/root/old.env --backup /root/copy.backup.gz --yes')
    expect(await goingAt(second)).toBe(1)
    await https(second, 'ana', `/api/rsvps/${rsvpToken}`, { action: 'cancel' })
    expect(await goingAt(second)).toBe(0)

    // `doctor` finds damage, and `setup` repairs it. It leaves the files of a manual installation as they are.
    const manualCaddyfile = readFileSync('lib/cli/deploy/Caddyfile', 'utf8').replace(/^\{$/m, '{\n\tlocal_certs')
    second.write('/etc/caddy/Caddyfile', manualCaddyfile)
    await second.must('systemctl disable --now quorum && cp lib/cli/deploy/quorum.service /etc/systemd/system/')
    expect(await second.run('sudo -u quorum npm run doctor')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/Problem +Health.*Problem +Start at boot/s),
    })
    await second.must(
      'sudo npm run setup -- --yes && sudo -u quorum npm run doctor && (cd / && sudo quorum doctor) && cmp lib/cli/deploy/quorum.service /etc/systemd/system/quorum.service',
    )
    expect(second.read('/etc/caddy/Caddyfile')).toBe(manualCaddyfile)

    // A machine with another program on port 443 gets the snippet.
    await second.must('systemctl stop caddy && systemd-run --socket-property=ListenStream=443 sleep 600')
    expect(await second.must('npm run setup -- --yes')).toContain('server_name meet.example.org;')
  },
  40 * 60_000,
)
