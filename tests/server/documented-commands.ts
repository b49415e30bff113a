import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { shellEnv } from '#tests/bench/clone'
import type { Debian } from '#tests/server/debian'
import { onHost } from '#tests/server/images'

// The manual's commands, so that the tests run what people paste.

function codeBlockWith(words: string, page = 'docs/operating.md'): string {
  const blocks = readFileSync(page, 'utf8').split(/^ *```.*\n/m)
  const [block, second] = blocks.filter((text, at) => at % 2 === 1 && text.includes(words))
  if (!block || second) throw new Error(`${page} must have one block of commands with “${words}”.`)

  return block
}

export const [firstDeploy = '', nextDeploy = ''] = codeBlockWith('npm run deploy', 'docs/online.md').split('\n')

export const commandsOnServer = codeBlockWith('quorum setup --backup')

/** Runs the laptop's commands in a clone. The container has no network, so `scp` is a copy, and `ssh` does nothing. */
export async function runCommandsOnLaptop(clone: string, data: string, server: Debian): Promise<void> {
  const programs = mkdtempSync(join(tmpdir(), 'quorum-ssh-'))
  const scp = `[ "$3" = you@meet.example.org: ] && cp "$1" "$2" ${server.root}/home/you`
  writeFileSync(join(programs, 'scp'), `#!/bin/sh\n${scp}\n`, { mode: 0o755 })
  writeFileSync(join(programs, 'ssh'), '#!/bin/sh\n', { mode: 0o755 })

  const settings = [
    `PATH=${programs}${delimiter}${shellEnv().PATH}`,
    `QUORUM_DATA=${data}`,
    `QUORUM_BUILDS=${resolve(currentBuildFolder(), '..')}`,
  ]

  try {
    await onHost('env', `--chdir=${clone}`, ...settings, 'sh', '-ec', codeBlockWith('scp '))
  } finally {
    rmSync(programs, { recursive: true })
  }
}
