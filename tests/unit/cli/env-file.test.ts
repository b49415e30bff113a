import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { needs } from '#tests/support/runner/needs'
import { readEnvironmentText } from '../../../lib/cli/bootstrap/env-file.mjs'

const file = String.raw`# a comment
; another
A=plain value here   
B = spaced
C="double \"q\" \\ \n $HOME \$HOME"
D='single \ # " $HOME'
E=it's "fine" # not a comment
F=one\
two
G="line
two"
H="a"b c
I=a\ b\ \ 
J=p$$w0rd$(id)
no equals here
A=again
`

it('parses a file as systemd does: quotes, comments, several lines, no shell', () => {
  expect(readEnvironmentText(file)).toEqual({
    A: 'again',
    B: 'spaced',
    C: 'double "q" \\ \\n $HOME $HOME',
    D: 'single \\ # " $HOME',
    E: 'it\'s "fine" # not a comment',
    F: 'onetwo',
    G: 'line\ntwo',
    H: 'ab c',
    I: 'a b  ',
    J: 'p$$w0rd$(id)',
  })
})

const systemd = '/usr/lib/systemd/user-environment-generators/30-systemd-environment-d-generator'

it('agrees with systemd itself', needs('systemd', existsSync(systemd)), () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-env-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'environment.d'))
  // Unlike EnvironmentFile=, this generator expands variables.
  const text = file.replaceAll('$', '%')
  writeFileSync(join(folder, 'environment.d', 'site.conf'), text)
  const env = { XDG_CONFIG_HOME: folder, HOME: '/nowhere', NODE_ENV: 'test' as const }
  const said = spawnSync(systemd, { encoding: 'utf8', env }).stdout
  // It quotes values that a shell would split.
  for (const [name, value] of Object.entries(readEnvironmentText(text)))
    expect([`${name}=${value}`, `${name}=${JSON.stringify(value)}`]).toContainEqual(
      said.split('\n').find((line) => line.startsWith(`${name}=`)),
    )
})
