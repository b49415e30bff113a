import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { constants } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { root } from './data-folder.ts'

/** How a program ended: its exit code (128 plus the signal's number after a signal), and its output if captured. */
export type RunResult = { code: number; output: string }

/**
 * Disables Next's telemetry and Prisma's update check. Also keeps Next from reading `.env`, whose settings would arrive
 * unchecked and reach only a part of the site.
 */
export const toolEnvironment = { NEXT_TELEMETRY_DISABLED: '1', CHECKPOINT_DISABLE: '1', __NEXT_PROCESSED_ENV: 'true' }

const running = new Set<ChildProcess>()

/**
 * `show` prints the program's output instead of capturing it, and `stdio` decides that for each stream. `env` is added to
 * this process's environment.
 */
export type RunOptions = { show?: boolean; stdio?: StdioOptions; env?: Record<string, string>; timeoutMs?: number }

/**
 * Runs a program in the repository's folder, with this process's Node first in PATH, because the machine's may be
 * older. The exit code is 127 if the program cannot be started.
 */
export function runChildProgram(command: string, args: string[], options: RunOptions = {}): Promise<RunResult> {
  const PATH = dirname(process.execPath) + delimiter + (process.env.PATH ?? '')
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      env: { ...process.env, ...toolEnvironment, PATH, ...options.env },
      timeout: options.timeoutMs,
      stdio: options.stdio ?? (options.show ? 'inherit' : ['ignore', 'pipe', 'pipe']),
    })
    running.add(child)
    const parts: Buffer[] = []
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (part: Buffer) => parts.push(part))
    child.on('error', (error) => {
      running.delete(child)
      resolve({ code: 127, output: error.message })
    })
    child.on('close', (code, signal) => {
      running.delete(child)
      resolve({ code: code ?? 128 + (signal ? constants.signals[signal] : 0), output: Buffer.concat(parts).toString() })
    })
  })
}

const packages = {
  biome: '@biomejs/biome',
  next: 'next',
  playwright: '@playwright/test',
  prisma: 'prisma',
  tsc: 'typescript',
  vitest: 'vitest',
}
export type Tool = keyof typeof packages

/** Runs a tool's script with this process's Node, since Windows can't start `node_modules/.bin` without a shell. */
export function runTool(tool: Tool, args: string[], options?: RunOptions): Promise<RunResult> {
  const folder = join(root, 'node_modules', packages[tool])
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { bin: Record<Tool, string> }
  return runChildProgram(process.execPath, [join(folder, bin[tool]), ...args], options)
}

export function killChildProcesses(): void {
  for (const child of running) child.kill('SIGTERM')
}
