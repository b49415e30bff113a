import { execFile, spawn } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { quorumVersion } from '#lib/cli/serve/running'
import { answerPrompts, type Typed } from '#tests/server/terminal'
import { compileCacheFolder } from '#tests/support/compile-cache'

// Runs `npm run deploy` with stand-ins for ssh, scp and npm.

let folder: string
export const fileOf = (name: string) => join(folder, name)
export const read = (name: string) => (existsSync(fileOf(name)) ? readFileSync(fileOf(name), 'utf8') : '')

/** Answers the inspection with `facts`, and runs other commands in a folder. */
const ssh = `#!/bin/sh
printf '%s\\n' "$*" >> "$FOLDER/calls"
for last; do :; done
case "$*" in *' -O exit '*) exit ;; *' -G '*) echo 'hostname 192.0.2.1'; exit ;; esac
if [ "$last" = sh ]; then cat "$FOLDER/facts"; exit \${INSPECT_STATUS:-0}; fi
if [ -n "$INSTALL_STATUS" ]; then case "$last" in *install.sh*) exit $INSTALL_STATUS ;; esac; fi
cd "$FOLDER/server" && exec sh -c "$last"`

/** The uploaded install.sh only reports its arguments, and leaves the files in `left` for the laptop. */
const scp = `#!/bin/sh
[ -z "$UPLOAD_FAILS" ] || exit 1
while [ "$1" != -- ]; do shift; done; shift
for last; do :; done
to="$FOLDER/server/\${last##*:}"
while [ $# -gt 1 ]; do cp "$1" "$to"; shift; done
ls "$to" > "$FOLDER/uploaded"
echo 'printf "%s\\n" "$@" > "$FOLDER/arguments"' > "$to/install.sh"
echo '[ ! -e "$FOLDER/left" ] || cp -R "$FOLDER/left" "$(dirname "$0")-out"' >> "$to/install.sh"
rm -rf "$FOLDER/last-upload" && cp -R "$to" "$FOLDER/last-upload"`

const npm = `require('fs').writeFileSync(process.argv[process.argv.indexOf('--pack-destination') + 1] + '/quorum.tgz', '')`

export function prepareStandIns(): void {
  folder = mkdtempSync(join(tmpdir(), 'quorum-deploy-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))

  for (const name of ['server', 'tmp']) mkdirSync(fileOf(name))
  const programs = { ssh, scp, sudo: '#!/bin/sh\nexec "$@"', 'npm.js': npm }
  for (const [name, text] of Object.entries(programs)) writeFileSync(fileOf(name), text, { mode: 0o755 })
}

export const gigabyte = 1e9 / 1024
export const newServer = {
  ...{
    way: 'new',
    folder: '/srv/quorum',
    mayBecomeRoot: 'yes',
    systemd: 'yes',
    system: 'debian',
    release: '12',
    systemName: 'Debian 12',
  },
  ...{ memory: gigabyte, swap: 0, free: 4 * gigabyte, freeForData: 4 * gigabyte },
}

export function serverWith(version: string, metadata: object) {
  const packed = JSON.stringify({ build: '.next/builds/0123456789abcdef', ...metadata })
  return { ...newServer, way: 'package', answered: build, metadata: packed, manifest: JSON.stringify({ version }) }
}

/** With `typed`, the command takes its input for a terminal. */
export function deploy(
  args: string[],
  facts: object = newServer,
  settings = {},
  typed?: Typed,
): Promise<{ code: number; output: string }> {
  const lines = Object.entries(facts).map(([name, value]) => `${name}=${value}\n`)
  writeFileSync(fileOf('facts'), `Welcome to the server!\n${lines.join('')}`)
  const env = {
    ...{
      NODE_ENV: 'test' as const,
      PATH: `${folder}${delimiter}${process.env.PATH}`,
      NODE_COMPILE_CACHE: compileCacheFolder,
    },
    ...{ FOLDER: folder, TMPDIR: fileOf('tmp'), QUORUM_HOME: folder, npm_execpath: fileOf('npm.js'), ...settings },
  }

  const command = ['--import=./tests/support/network/loopback-names.mjs', 'lib/cli/deploy.ts', ...args]
  const asTerminal = '--import=data:text/javascript,process.stdin.isTTY=true'
  if (typed) return answerPrompts(spawn(process.execPath, [asTerminal, ...command], { env }), typed)

  return new Promise((done) =>
    execFile(process.execPath, command, { env }, (error, stdout, stderr) =>
      done({ code: Number(error?.code ?? 0), output: stdout + stderr }),
    ),
  )
}

export const failure = (output: RegExp) => ({ code: 1, output: expect.stringMatching(output) })
export const success = (output: RegExp) => ({ code: 0, output: expect.stringMatching(output) })
export const build = basename(currentBuildFolder())
export const currentServer = serverWith(quorumVersion(), { build: `.next/builds/${build}` })
export const first = ['root@192.0.2.1', '--yes']
