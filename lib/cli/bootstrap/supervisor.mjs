// The supervisor runs the command in a child process and exits when the child does. To upgrade, a second `npm start`
// sends SIGUSR2 to the supervisor, which starts the new version as a second child. The new child takes over when it is
// ready. If it fails, the old child keeps running.
import { spawn } from 'node:child_process'
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { exitWithError } from '../../programs/output.mjs'

/** @type {NodeJS.Signals[]} */
const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * The log line for a killed child. The kernel sends SIGKILL when memory runs out, and Node aborts when its heap is
 * full.
 * @type {(signal: NodeJS.Signals, pid: number | undefined) => string}
 */
function describeKilledChildProcess(signal, pid) {
  const cause = ['SIGKILL', 'SIGABRT'].includes(signal)
    ? ' The likely cause is lack of memory: look for "Out of memory" in this log and in `journalctl -k`.'
    : ''
  return `${new Date().toISOString()} Quorum (process ${pid}) was killed by ${signal}.${cause}`
}

/**
 * Starts the command as a child process, and another child for each upgrade. From the first upgrade on,
 * `.data/keeper-PID.json` lists the children.
 * @type {(node: string, args: string[], options: { cwd: string, stdio: 'inherit', env: Partial<NodeJS.ProcessEnv> }) => void}
 */
export function supervise(node, args, options) {
  /** @type {import('node:child_process').ChildProcess[]} */
  const children = []
  let successors = 0
  const data = join(options.env.QUORUM_HOME ?? options.cwd, '.data')
  const statusFile = join(data, `keeper-${process.pid}.json`)
  const writeStatus = () => {
    if (successors === 0) return
    mkdirSync(data, { recursive: true })
    writeFileSync(`${statusFile}.new`, JSON.stringify({ successors, children: children.map(({ pid }) => pid) }))
    renameSync(`${statusFile}.new`, statusFile)
  }
  process.on('exit', () => rmSync(statusFile, { force: true }))
  /** @type {(env: Record<string, string>) => void} */
  const start = (env) => {
    // The cast is needed because Next's types require NODE_ENV in every environment.
    const childEnv = /** @type {NodeJS.ProcessEnv} */ ({ ...options.env, ...env })
    const child = spawn(node, args, { ...options, env: childEnv })
    children.push(child)
    writeStatus()
    child.on('error', (error) => exitWithError(`Node could not be started (${node}): ${error.message}`))
    child.on('exit', (code, signal) => {
      if (signal && !stopSignals.includes(signal))
        process.stderr.write(`${describeKilledChildProcess(signal, child.pid)}\n`)
      children.splice(children.indexOf(child), 1)
      writeStatus()
      if (children.length === 0) process.exit(code ?? 128 + ((signal && constants.signals[signal]) ?? 1))
    })
  }
  start({ QUORUM_KEEPER: String(process.pid) })

  /** @type {(signal: NodeJS.Signals) => void} */
  const forward = (signal) => {
    for (const child of children) child.kill(signal)
  }
  // Stop signals are forwarded, because `kill` and npm may signal only this process. Ctrl-C also reaches the child
  // directly, so the child ignores a quick duplicate.
  // On Windows nothing is forwarded: the child gets Ctrl-C itself, and a signal would kill it before it stops
  // PostgreSQL.
  const windows = process.platform === 'win32'
  for (const signal of stopSignals) process.on(signal, () => windows || forward(signal))
  // npm signals only our parent shell, which exits without passing the signal on. So stop when the parent exits.
  const parent = process.ppid
  // Sends SIGTERM only once: a second signal would end the child before it has stopped the database.
  /** @type {() => unknown} */
  const watch = () => (process.ppid === parent ? setTimeout(watch, 250).unref() : forward('SIGTERM'))
  if (process.env.npm_lifecycle_event) watch()

  if (windows) return
  process.on('SIGUSR2', () => {
    if (children.length > 1) return
    successors++
    const env = { QUORUM_KEEPER: String(process.pid), QUORUM_STARTED_AT: String(Date.now()) }
    start({ ...env, QUORUM_SUCCEEDS: String(children[0]?.pid) })
  })
}
