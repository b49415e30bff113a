import pino, { type Logger } from 'pino'
import { afterEach, aroundAll } from 'vitest'
import { singleton } from '#lib/singleton'

// A warning or an error in the site's log fails its test, unless `allowLog` names it.

// A singleton, because Vitest runs a setup file anew for each test file.
const { lines, allowed } = singleton('test-log', () => ({ lines: [] as string[], allowed: new Set<string>() })).value
singleton<Logger>('log', () => pino({ level: 'warn', base: null }, { write: (line) => lines.push(line) }))

/** Allows log messages that begin like one of these, until the end of the test file. */
export function allowLog(...messages: string[]): void {
  for (const message of messages) allowed.add(message)
}

/** For test files that cut the database's connections: which parts notice that and log it depends on timing. */
export const allowOutageLog = (): void => allowLog('')

const isAllowed = (line: string) => [...allowed].some((message) => JSON.parse(line).msg?.startsWith(message))

function describeLine(line: string): string {
  const { msg, err } = JSON.parse(line)
  return err ? `${msg}: ${err.stack}` : msg
}

/** Registers the hooks, once for each test file. */
export function failOnLog(): void {
  const check = () => {
    const unexpected = lines.splice(0).filter((line) => !isAllowed(line))
    if (unexpected.length > 0) throw new Error(`The site logged:\n${unexpected.map(describeLine).join('\n')}`)
  }
  afterEach(check)
  aroundAll(async (runFile) => {
    try {
      await runFile()
      check()
    } finally {
      lines.length = 0
      allowed.clear()
    }
  })
}
