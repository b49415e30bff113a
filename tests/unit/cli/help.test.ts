import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { cloneCommands, helpFor, operatorCommands } from '../../../lib/cli/bootstrap/help.mjs'

const here = { call: 'npx quorum', commands: operatorCommands }

it('describes each command and its usage', () => {
  const overview = helpFor(undefined, [], here) ?? ''
  for (const command of operatorCommands) {
    expect(overview).toMatch(new RegExp(`^ {2}${command} +[A-Z].*\\.$`, 'm'))
    expect(helpFor(command, ['--help'], here)).toMatch(
      new RegExp(`^Usage: npx quorum ${command} .*\\n\\n[A-Z].*\\n\\n {2}--`),
    )
    expect(helpFor(command, [], here)).toBeNull()
  }
  expect(helpFor('--help', [], here)).toBe(overview)
})

it.each([
  ['strat', [], 'There is no command "strat". Did you mean start? There are: start, '],
  ['launch', [], 'There is no command "launch". There are: start, '],
  ['seed', ['--emtpy', 'Tea'], 'seed has no option --emtpy. Did you mean --empty?'],
  ['backup', ['--env-fil=x'], 'backup has no option --env-fil. Did you mean --env-file?'],
])('suggests the closest match for %s %j', (command, args, message) => {
  expect(() => helpFor(command, args, here)).toThrow(message)
})

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
// Biome checks the options of `format` itself.
const names = Object.keys(scripts).filter((name) => name !== 'format')
const inClone = { call: 'npm run', commands: cloneCommands }

it.each(names)('npm run %s refuses an unknown option', (name) => {
  const short = operatorCommands.includes(name) ? [] : ['-z']
  for (const option of ['--anything', '--anything=1', ...short])
    expect(() => helpFor(name.replace(':', '-'), [option], inClone)).toThrow(
      `${name} has no option ${option.split('=')[0]}.`,
    )
})

it.each([
  ['dev', ['--port', '3264'], 'dev has no option --port. Set PORT in the environment instead.'],
  ['dev', ['-p', '3264'], 'dev has no option -p. It has --env-file.'],
  ['lint', ['--write'], 'lint has no option --write. It has none.'],
  ['test', ['a.test.ts', '--dat', '2028-02-29'], 'test has no option --dat. Did you mean --date?'],
  // What is left of `npm run dev --port 3264`, since npm takes the option for itself.
  ['dev', ['3264'], 'dev takes no argument such as "3264". With npm run, put -- before options.'],
])('says what is wrong with npm run %s -- %j', (command, args, message) => {
  expect(() => helpFor(command, args, inClone)).toThrow(message)
})

it.each([
  ['seed', ['--empty', 'Tea', '--env-file=x']],
  ['start', ['--', '--env-file', 'x']],
  ['import', ['people.csv', '--ask', '-Hello', '--json']],
  ['import', ['--', '-notes.md']],
  ['test', ['a.test.ts', '--date', '2028-02-29']],
  ['faults', ['--only', 'season', '--seed=7', '--keep']],
  ['db', ['SELECT', '-1']],
  ['db', ['-- all\nSELECT 1']],
  ['db-studio', ['-p', '5555', '--browser', 'none']],
  ['bench', ['crowd:votes', '--quick', '--times']],
  // It lists its parts itself.
  ['bench', ['--help']],
])('runs %s %j', (command, args) => {
  expect(helpFor(command, args, inClone)).toBeNull()
})

it.each([[['-p', '3000']], [['production']]])('starts no site with %j, which would have no effect', (args) => {
  expect(() => helpFor('start', args, here)).toThrow(`start takes no argument such as "${args[0]}".`)
})

it('describes a command for contributors by the name of its script', () => {
  expect(helpFor('test-slow', ['--help'], inClone)).toMatch(/^Usage: npm run test:slow .*\n\n[A-Z].*\n\n {2}--date/)
  expect(helpFor('lint', ['-h'], inClone)).toMatch(/^Usage: npm run lint\n\n[A-Z].*\.$/)
})
