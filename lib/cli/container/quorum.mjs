#!/usr/bin/env -S node --disable-warning=ExperimentalWarning
// The entry point of `quorum COMMAND` in the image. Unlike bin.mjs, it runs the command in this process: a container is
// replaced, not upgraded, so it needs no supervisor, and a second Node would cost memory.
import { statSync } from 'node:fs'
import process from 'node:process'
import { exitWithError } from '../../programs/output.mjs'
import { helpFor, operatorCommands } from '../bootstrap/help.mjs'
import { resolveSettings, SettingsError } from '../bootstrap/settings.mjs'

const call = 'quorum'
const home = process.cwd()
const [command = 'help', ...given] = process.argv.slice(2)

try {
  const help = helpFor(command, given, { call, commands: operatorCommands })
  if (help) console.log(help)
  else await run()
} catch (error) {
  if (!(error instanceof SettingsError)) throw error
  exitWithError(error.message)
}

async function run() {
  dropRootPrivileges()
  const { args, env } = resolveSettings(command, given, process.env, { home, call })
  Object.assign(process.env, env, { QUORUM_HOME: home, QUORUM_CONTAINER: 'true' })
  process.argv.splice(2, Number.POSITIVE_INFINITY, ...args)
  await import(`../${command}.js`)
}

/** Switches to the data folder's owner. Some platforms open consoles as root, whose files the site can't read. */
function dropRootPrivileges() {
  const owner = statSync(process.env.QUORUM_DATA ?? '', { throwIfNoEntry: false })
  if (process.getuid?.() !== 0 || !owner) return
  process.setgroups?.([])
  process.setgid?.(owner.gid)
  process.setuid?.(owner.uid)
}
