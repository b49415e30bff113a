import { chmodSync, chownSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { decodeFile, readEnvironmentText } from '../bootstrap/env-file.mjs'
import type { Settings } from './questions.ts'
import { settingsFile } from './system.ts'

// The text of the files that `setup` writes, made from the examples in lib/cli/deploy.

/** The first line of the files that belong to `setup`. It replaces no unit and no Caddy site without this line. */
export const setupMarker = '# Written by Quorum’s setup, which replaces this file when it runs again.\n'

export const readIfExists = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '')

/** Writes a file atomically, so that a failure can't lose the site's secret. */
export function replaceFile(file: string, text: string, { mode = 0o644, gid = -1 } = {}): void {
  const draft = `${file}.new`
  mkdirSync(dirname(file), { recursive: true })
  rmSync(draft, { force: true })
  writeFileSync(draft, text, { flag: 'wx', mode: 0o600, flush: true })
  chownSync(draft, -1, gid)
  chmodSync(draft, mode)
  renameSync(draft, file)
}

/** An example without its first comment, which says how to install it by hand. */
const exampleOf = (name: string) => readFileSync(join(root, 'lib/cli/deploy', name), 'utf8').replace(/^(?:#.*\n)+/, '')

export function unitTextOf(folder: string, script: string): string {
  return (
    setupMarker +
    exampleOf('quorum.service').replaceAll('/srv/quorum', folder).replaceAll('lib/cli/bootstrap.mjs', script)
  )
}

export function commandTextOf(folder: string, script: string): string {
  return readFileSync(join(root, 'lib/cli/deploy/quorum.sh'), 'utf8')
    .replace(/^folder=.*/m, `folder=${folder}`)
    .replace(/^script=.*/m, `script=${script}`)
}

const caddyGlobalBlock = /^\{\n(.*?)^\}\n\n/ms

/** The lines inside our Caddyfile's block of global options. */
export const caddyGlobalOptions = (): string => caddyGlobalBlock.exec(exampleOf('Caddyfile'))?.[1] ?? ''

/** Without Caddy's global options, which can't stand in a file that is imported after other sites. */
export function proxyTextOf(example: 'Caddyfile' | 'nginx.conf', domain: string, port: number): string {
  return exampleOf(example)
    .replace(caddyGlobalBlock, '')
    .replaceAll('meet.example.org', domain)
    .replaceAll(':3000', `:${port}`)
}

export function redirectTextOf(earlier: string, domain: string, port: number): string {
  return exampleOf('earlier-domain.caddy')
    .replace(/(old|meet)\.example\.org/g, (_, name) => (name === 'old' ? earlier : domain))
    .replaceAll(':3000', `:${port}`)
}

/** `setup` and `deploy` add this setting. It tells a live site's file from one that someone has prepared for a new site. */
export const withOnlineMarker = (text: string): string => withSettings(text, { SETUP_WAS_ONLINE: 'yes' })
export const hasOnlineMarker = (text: string): boolean => readEnvironmentText(text).SETUP_WAS_ONLINE === 'yes'

/** The text of --env-file if it is from another server, and otherwise empty. That server's data folder doesn't come along. */
function readRecoveredSettings(): string {
  const { QUORUM_ENV_FILE: file } = process.env
  const text = file ? decodeFile(readFileSync(file)) : ''

  return hasOnlineMarker(text) ? withSettings(text, { QUORUM_DATA: '' }) : ''
}

/** Whether this run of `setup` brings back a site that was online before. */
export const isRecovery = (): boolean => readRecoveredSettings() !== ''

/** The text that `setup` starts from. All lines of a lost server's file are kept, since a BACKUP_COPY command may need them. */
export const readStartingSettings = (): string => readIfExists(settingsFile) || readRecoveredSettings()

/** A settings file with these values. Its comments and other lines stay. */
export function withSettings(text: string, settings: Settings): string {
  const saved = readEnvironmentText(text)
  const changed = Object.entries(settings).filter(([name, value]) => value !== (saved[name] ?? ''))
  const kept = text
    .split(/(?<=\n)/)
    .filter((line) => !changed.some(([name]) => line.split('=')[0]?.trim() === name))
    .join('')
  const added = changed
    .filter(([, value]) => value)
    .map(([name, value]) => `${name}="${value.replace(/["\\`$]/g, '\\$&')}"\n`)
  return kept.replace(/[^\n]$/, '$&\n') + added.join('')
}
