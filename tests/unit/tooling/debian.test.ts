import { existsSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { installWithApt } from '#tests/commands/testing/debian'
import { needs } from '#tests/support/runner/needs'

/** The commands that would run for this account. None of them does. */
async function commandsFor({ uid, hasSudo }: { uid: number; hasSudo: boolean }): Promise<string[]> {
  const spies = [
    vi.spyOn(process as { getuid: () => number }, 'getuid').mockReturnValue(uid),
    vi.spyOn(console, 'log').mockReturnValue(),
  ]
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore()
  })

  const commands: string[] = []
  await installWithApt(['pgbouncer', 'zsh'], async (program, args) => {
    commands.push([program, ...args].join(' '))
    return { code: program === 'sudo' && !hasSudo ? 1 : 0, output: '' }
  })
  return commands
}

describe('installing the programs that tests need', needs('Debian', existsSync('/etc/debian_version')), () => {
  it('needs no sudo as root', async () => {
    expect(await commandsFor({ uid: 0, hasSudo: false })).toEqual([
      expect.stringMatching(/^env .* apt-get update$/),
      expect.stringMatching(/^env .* apt-get install .* pgbouncer zsh$/),
    ])
  })

  it('uses sudo without a password, as on GitHub', async () => {
    expect(await commandsFor({ uid: 1001, hasSudo: true })).toEqual([
      'sudo -k -n true',
      expect.stringMatching(/^sudo -n env DEBIAN_FRONTEND=noninteractive .* apt-get update$/),
      expect.stringMatching(/^sudo -n env DEBIAN_FRONTEND=noninteractive .* apt-get install .* pgbouncer zsh$/),
    ])
  })

  it('installs nothing if sudo asks for a password', async () => {
    expect(await commandsFor({ uid: 1001, hasSudo: false })).toEqual(['sudo -k -n true'])
  })
})
