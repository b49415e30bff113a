import { appendFileSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { request } from '@playwright/test'
import { expect, onTestFinished, test } from 'vitest'
import { copyFiles } from '#tests/bench/clone'
import { Debian, onHost, smtpPassword } from '#tests/server/debian'
import { pack } from '#tests/support/installed'
import { OwnSite } from '#tests/support/own-site'
import { awaitMail, linkTo, signInByApi } from '#tests/support/site'

// tests/.results/server.log has each command with its output.

const patiently = { timeout: 120_000, interval: 500 }

/** A backup of a site in local mode, on which Ana was “invited” to an event whose summary links to the laptop. */
async function laptopBackup() {
  const laptop = await OwnSite.start('laptop')
  const api = await request.newContext({ baseURL: laptop.url })
  try {
    const event = await laptop.meeting('Launch night')
    await laptop.rows('UPDATE "Event" SET "summary" = $1 WHERE "id" = $2', `See ${laptop.url}/about`, event.id)
    await api.post('/api/subscriptions', { data: { email: 'ana@example.org' } })
    const token = linkTo(await awaitMail(api, 'ana@example.org', /Confirm/), '/subscribe/')
      .split('/')
      .at(-1)
    await api.post(`/api/subscriptions/${token}`, { data: { action: 'confirm' } })
    await signInByApi(api, 'organizer')
    await api.post(`/api/organize/events/${event.id}/announcement`, { data: { action: 'send' } })
    await awaitMail(api, 'ana@example.org', /invited/)
    await onHost('env', `QUORUM_DATA=${laptop.folder}`, 'npm', 'run', 'backup')
    return { event, backup: readFileSync(globSync(`${laptop.folder}/backups/*.gz`)[0] ?? '') }
  } finally {
    await api.dispose()
    await laptop.remove()
  }
}

async function aSystem(): Promise<Debian> {
  const system = await Debian.create()
  onTestFinished(() => system.remove(), 120_000)
  return system
}

async function installPackage(system: Debian, clone: string): Promise<void> {
  const to = join(system.root, 'root', String(Date.now()))
  mkdirSync(to)
  const { tarball } = await pack(clone, to)
  await onHost('npm', 'install', '--prefix', `${system.root}/srv/quorum`, tarball, '--no-audit', '--prefer-offline')
}

/** Runs a command as the site's account, with Caddy's authority among Node's. */
const asSite = 'sudo -u quorum NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt'

const trustCaddy = (system: Debian) =>
  system.must(
    'cp /var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt /usr/local/share/ca-certificates/ && update-ca-certificates',
  )

/** A request over https, with the cookies of `who`. With `data`, it is a POST. */
function https(system: Debian, who: string, path: string, data?: object): Promise<string> {
  const body = data ? `--json '${JSON.stringify(data)}'` : ''
  return system.must(
    `curl -sS --fail-with-body -b /root/${who} -c /root/${who} -H 'Origin: https://meet.example.org' ${body} https://meet.example.org${path}`,
  )
}

const tokenAfter = (part: string, text = '') =>
  new RegExp(`https://meet.example.org/${part}/([\\w.-]+)`).exec(text)?.[1]

test(
  'a community moves from a laptop to a server, survives a reboot and an upgrade, and moves again',
  async () => {
    rmSync('tests/.results/server.log', { force: true })
    const { event, backup } = await laptopBackup()
    const goingAt = async (system: Debian) =>
      JSON.parse(await https(system, 'visitor', `/api/events/${event.slug}`)).going
    const clone = await copyFiles()
    onTestFinished(() => rmSync(clone, { recursive: true }))
    await onHost('cp', '-a', 'node_modules', clone)
    const first = await aSystem()
    await installPackage(first, clone)
    first.write('/root/laptop.backup.gz', backup)
    await first.boot()

    // A dry run changes nothing, and another site's domain is refused.
    const flags = '--smtp 127.0.0.1:2525 --from hello@example.org --organizer olga@example.org'
    const fingerprint = () => first.must('find /etc -type f | sort | xargs -d "\\n" cat | sha256sum; ls /var/lib')
    const before = await fingerprint()
    expect(await first.must(`npx quorum setup --domain meet.example.org ${flags} --dry-run`)).toContain('The plan for')
    expect(await first.run(`npx quorum setup --domain other.example.org ${flags} --yes`)).toMatchObject({
      code: 1,
      output: expect.stringContaining('has another site'),
    })
    expect(await fingerprint()).toBe(before)

    // The first run has a typo in the mail server's port. The second continues, with the same data and secret.
    const failed = await first.run('npx quorum setup', [
      ['Domain', 'meet.example.org'],
      ['SMTP server', '127.0.0.1:2526'],
      ['SMTP user', 'hello@example.org'],
      ['SMTP password', smtpPassword],
      ['Send email from', ''],
      ['email address', 'olga@example.org'],
      ['Copy backups', '/mnt/other disk'],
      ['start from', '/root/laptop.backup.gz'],
      ['Go ahead', 'yes'],
    ])
    expect(failed).toMatchObject({ code: 1, output: expect.stringContaining('This step failed: Send a test email') })
    expect(failed.output).toContain('- the event Launch night')
    expect(failed.output).not.toContain(smtpPassword)
    const settings = first.read('/etc/quorum.env')
    const done = await first.must('npx quorum setup --smtp 127.0.0.1:2525 --backup /root/laptop.backup.gz --yes')
    expect(first.read('/etc/quorum.env').split('\n').sort()).toEqual(
      settings.replace(':2526', ':2525').split('\n').sort(),
    )
    expect(await first.must('stat -c "%a %U %G" /etc/quorum.env')).toBe('640 root quorum\n')
    expect(first.mailsTo('olga@example.org').join()).toContain('It works')
    await trustCaddy(first)
    expect(await first.must('curl -sS https://other.example.org')).toBe('Another site')
    expect(await first.must('curl -sSI http://meet.example.org')).toContain('Location: https://meet.example.org/')

    // The laptop's invitation counts as not sent. Ana gets it now, and RSVPs.
    await https(first, 'olga', '/api/sign-in/link', { token: tokenAfter('sign-in/link', done), name: 'Olga' })
    await https(first, 'olga', `/api/organize/events/${event.id}/announcement`, { action: 'send-late' })
    await expect.poll(() => first.mailsTo('ana@example.org'), patiently).toHaveLength(1)
    await https(first, 'ana', `/api/invitations/${tokenAfter('invitation', first.mailsTo('ana@example.org')[0])}`, {
      name: 'Ana',
    })
    await expect.poll(() => first.mailsTo('ana@example.org'), patiently).toHaveLength(2)
    const rsvpToken = tokenAfter('rsvp', first.mailsTo('ana@example.org')[1])

    expect((await first.run('sudo -u quorum npx quorum doctor')).output).toMatch(
      /Problem +Certificate: Browsers won’t trust it/,
    )
    const report = await first.must(`${asSite} npx quorum doctor`)
    const named = (label: string) => [...report.matchAll(new RegExp(`^${label} +(.+?):`, 'gm'))].map(([, name]) => name)
    expect(named('Couldn’t check')).toEqual(['Domain', 'SPF', 'DKIM', 'DMARC'])
    expect(named('Fine')).toEqual([
      'Settings',
      'Health',
      'Certificate',
      'Mail server',
      'Memory',
      'Start at boot',
      'Backup',
      'Copy of the backup',
    ])

    await first.shutDown()
    await first.boot()
    await expect.poll(() => goingAt(first), patiently).toBe(1)
    // The other disk is in memory, so the reboot has emptied it. `setup` makes its folder again, but no organizer.
    expect(await first.must('npx quorum setup --yes')).not.toContain('/sign-in/')

    // An upgrade makes a backup before its migration, which the running site then copies.
    mkdirSync(join(clone, 'prisma/migrations/99990101000000_next'))
    writeFileSync(join(clone, 'prisma/migrations/99990101000000_next/migration.sql'), 'CREATE TABLE "Next" ("id" int);')
    appendFileSync(join(clone, 'lib/paths.ts'), '// The next version.\n')
    await installPackage(first, clone)
    await first.must('systemctl reload quorum')
    expect(await first.must('journalctl -u quorum -o cat -b')).toContain('the new version is running')
    expect(await goingAt(first)).toBe(1)
    await expect.poll(() => first.must('cp /mnt/other\\ disk/*-before-*.gz /root/copy.backup.gz'), patiently).toBe('')

    // Without SITE_URL, the unit refuses to start.
    const lastSettings = first.read('/etc/quorum.env')
    await first.must('sed -i "s/^/#/" /etc/quorum.env && systemctl restart quorum')
    await expect.poll(() => first.must('journalctl -u quorum -o cat -n 20'), patiently).toContain('SITE_URL is missing')
    await first.shutDown()

    // The second system runs from a clone, and starts from the copy. With the old secret, links in sent emails still work.
    const second = await aSystem()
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
    await second.must('npm run setup -- --env-file=/root/old.env --backup /root/copy.backup.gz --yes')
    await trustCaddy(second)
    expect(await goingAt(second)).toBe(1)
    await https(second, 'ana', `/api/rsvps/${rsvpToken}`, { action: 'cancel' })
    expect(await goingAt(second)).toBe(0)

    // `doctor` finds damage, and `setup` repairs it. It leaves the files of a manual installation as they are.
    const manualCaddyfile = `{\n\tlocal_certs\n}\n${readFileSync('lib/cli/deploy/Caddyfile', 'utf8')}`
    second.write('/etc/caddy/Caddyfile', manualCaddyfile)
    await second.must('systemctl disable --now quorum && cp lib/cli/deploy/quorum.service /etc/systemd/system/')
    expect(await second.run('sudo -u quorum npm run doctor')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/Problem +Health.*Problem +Start at boot/s),
    })
    await second.must(
      `npm run setup -- --yes && ${asSite} npm run doctor && cmp lib/cli/deploy/quorum.service /etc/systemd/system/quorum.service`,
    )
    expect(second.read('/etc/caddy/Caddyfile')).toBe(manualCaddyfile)

    // A machine with another program on port 443 gets the snippet.
    await second.must('systemctl stop caddy && systemd-run --socket-property=ListenStream=443 sleep 600')
    expect(await second.must('npm run setup -- --yes')).toContain('server_name meet.example.org;')
  },
  40 * 60_000,
)
