import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import { shellEnv } from '#tests/bench/clone'
import { minimumNodeVersion } from '../../lib/programs/install.mjs'

// The two Debian systems that the tests copy. They are outside the clone, where no build looks at them.

export const onHost = (program: string, ...args: string[]) =>
  promisify(execFile)(program, args, { env: shellEnv(), maxBuffer: 1e8 })

/** Without the programs that a server gets from apt, or with them. */
export type ImageName = 'fresh' | 'prepared'

const aptPackages = 'npm caddy sudo'

/** Raise this when the images change, so that no one's old ones are used. */
const revision = 2

/** Returns the folder of an image, which is made the first time. */
export async function ensureImage(name: ImageName): Promise<string> {
  const image = `/var/cache/quorum-test-server/bookworm-${name}-node-${minimumNodeVersion}-${revision}`
  if (existsSync(image)) return image

  const draft = `${image}.partial`
  rmSync(draft, { recursive: true, force: true })
  mkdirSync(draft, { recursive: true })
  await (name === 'fresh' ? makeFreshImage(draft) : makePreparedImage(draft))

  renameSync(draft, image)
  return image
}

function runInImage(image: string, command: string) {
  const options = [
    '--register=no',
    '--keep-unit',
    '--pipe',
    '--bind-ro=/etc/hosts',
    '-E',
    'DEBIAN_FRONTEND=noninteractive',
  ]
  return onHost('systemd-nspawn', ...options, '-D', image, 'sh', '-ec', `exec </dev/null; ${command}`)
}

/** A minimal Debian with sshd. It has what a server would download: an apt repository, PostgreSQL, and the Node of this and of earlier releases. */
async function makeFreshImage(image: string): Promise<void> {
  const packages = 'systemd,systemd-sysv,dbus,ca-certificates,curl,openssh-server'
  await onHost('unshare', '--mount', 'debootstrap', '--variant=minbase', `--include=${packages}`, 'bookworm', image)

  await runInImage(
    image,
    `apt-get clean; apt-get update; apt-get install -y --download-only --no-install-recommends ${aptPackages} unattended-upgrades
     mkdir /opt/apt; mv /var/cache/apt/archives/*.deb /opt/apt; cd /opt/apt
     for file in *.deb; do
       name=$(echo "$file" | tr -d %); [ "$name" = "$file" ] || mv "$file" "$name"
       dpkg-deb --field "$name"
       echo "Filename: ./$name"; echo "Size: $(stat -c %s "$name")"; echo "SHA256: $(sha256sum "$name" | cut -c-64)"; echo
     done > Packages
     echo 'deb [trusted=yes] file:/opt/apt ./' > /etc/apt/sources.list; rm -r /var/lib/apt/lists/*`,
  )

  // PostgreSQL's binaries contain their path, so install them under the one that they have in the container.
  const install = `import('${resolve('lib/programs/install.mjs')}').then(async (m) => {
    await m.ensureProgram('nodejs')
    await m.ensureProgram('postgresql')
    Object.assign(m.programs.nodejs, { title: 'Node 24', since: '24.16', before: '25' })
    await m.ensureProgram('nodejs')
  })`
  const script = 'mount --bind "$0/srv" /srv && QUORUM_PROGRAMS=/srv/quorum/.data/programs "$1" -e "$2"'
  await onHost('unshare', '--mount', 'sh', '-c', script, image, process.execPath, install)

  // The tests write Caddy's and npm's settings before apt installs these.
  writeFileSync(`${image}/etc/dpkg/dpkg.cfg.d/keep-settings`, 'force-confold\n')
}

async function makePreparedImage(image: string): Promise<void> {
  await onHost('cp', '-a', `${await ensureImage('fresh')}/.`, image)

  await runInImage(image, `apt-get update; apt-get install -y --no-install-recommends ${aptPackages}`)
}
