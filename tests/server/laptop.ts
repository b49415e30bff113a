import { spawn } from 'node:child_process'
import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { onTestFinished } from 'vitest'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { copyFiles, shellEnv } from '#tests/bench/clone'
import type { Debian } from '#tests/server/debian'
import { onHost } from '#tests/server/images'
import { type Finished, type Typed, typeAnswers } from '#tests/server/terminal'
import { commitAll } from '#tests/support/sites/installed'

/** Passes its input to the container's sshd, and the answer back. */
const relay = `const socket = require('net').connect(22, '127.0.0.1').on('error', () => process.exit(1))
  process.stdin.pipe(socket).pipe(process.stdout)`

/** A clone with a git history of its own. Its ssh and scp are the real ones, with settings that lead into a container. */
export class Laptop {
  readonly clone: string
  readonly #ssh = mkdtempSync(join(tmpdir(), 'quorum-ssh-'))
  readonly #server: Debian

  private constructor(clone: string, server: Debian) {
    this.clone = clone
    this.#server = server
  }

  /** Root accepts this laptop's key. */
  static async create(server: Debian): Promise<Laptop> {
    const laptop = new Laptop(await copyFiles(), server)
    const ssh = laptop.#ssh
    onTestFinished(async () => void (await onHost('rm', '-rf', laptop.clone, ssh)), 600_000)

    await commitAll(laptop.clone)
    await onHost('cp', '-a', 'node_modules', laptop.clone)

    await onHost('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', `${ssh}/key`)
    server.write('/root/.ssh/authorized_keys', readFileSync(`${ssh}/key.pub`))
    writeFileSync(`${ssh}/known`, `meet.example.org ${server.read('/etc/ssh/ssh_host_ed25519_key.pub')}`)

    writeFileSync(`${ssh}/relay.cjs`, relay)
    writeFileSync(
      `${ssh}/proxy`,
      `echo $$ > ${ssh}/proxy.pid; exec nsenter --net --target $(cat ${ssh}/init) ${process.execPath} ${ssh}/relay.cjs`,
    )
    const settings = [
      `ProxyCommand sh ${ssh}/proxy`,
      `IdentityFile ${ssh}/key`,
      `UserKnownHostsFile ${ssh}/known`,
      'StrictHostKeyChecking yes',
    ]
    writeFileSync(`${ssh}/config`, `Host meetup\nHostName meet.example.org\nUser you\nHost *\n${settings.join('\n')}\n`)
    for (const program of ['ssh', 'scp'])
      writeFileSync(join(ssh, program), `#!/bin/sh\nexec /usr/bin/${program} -F ${ssh}/config "$@"\n`, { mode: 0o755 })

    return laptop
  }

  /** Runs a command in a terminal. `data` is the folder of the laptop's site. */
  run(command: string, typed: Typed = [], data = ''): Promise<Finished> {
    writeFileSync(`${this.#ssh}/init`, this.#server.initPid())
    const env: NodeJS.ProcessEnv = {
      ...shellEnv(),
      SHELL: '/bin/sh',
      QUORUM_BUILDS: resolve(currentBuildFolder(), '..'),
      QUORUM_DATA: data,
    }
    env.PATH = `${this.#ssh}${delimiter}${env.PATH}`

    return typeAnswers(command, spawn('script', ['/dev/null', '-qec', command], { cwd: this.clone, env }), typed)
  }

  readonly cutConnection = (): void =>
    void process.kill(Number(readFileSync(`${this.#ssh}/proxy.pid`, 'utf8')), 'SIGKILL')

  async git(...args: string[]): Promise<string> {
    const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org']

    return (await onHost('git', '-C', this.clone, ...author, ...args)).stdout.trim()
  }

  /** Adds a line to a file, and returns the start of the new commit. */
  async commitLine(file: string, line: string): Promise<string> {
    appendFileSync(join(this.clone, file), `${line}\n`)
    await this.git('add', '--all')
    await this.git('commit', '--message', 'A change')

    return this.git('rev-parse', '--short=9', 'HEAD')
  }
}
