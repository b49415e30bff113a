import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'
import { chromiumArgs } from '#tests/support/browser/chromium'
import { freePort } from '#tests/support/network/ports'
import { programOf } from './programs.ts'

// Chromium with real windows, driven over the DevTools protocol. Playwright would keep every tab visible and turn off
// the throttling of timers.

type Message = { id?: number; method?: string; sessionId?: string; params?: never; result?: never; error?: object }

export type DevTools = {
  send<T = unknown>(method: string, params?: object, sessionId?: string): Promise<T>
  on<T>(method: string, sessionId: string, listener: (params: T) => void): void
  stop(): Promise<void>
}

export async function startChromiumWithWindows(): Promise<DevTools> {
  const port = await freePort()
  const profile = mkdtempSync(join(tmpdir(), 'quorum-chromium-'))
  // Tabs that share a process would also share its priority.
  const args = chromiumArgs.filter((arg) => !arg.startsWith('--renderer-process-limit'))
  const command = [programOf('chromium') ?? 'chromium', ...args, `--user-data-dir=${profile}`]
  const child = spawn('xvfb-run', ['-a', ...command, `--remote-debugging-port=${port}`, 'about:blank'], {
    stdio: 'ignore',
    detached: true,
  })
  const gone = once(child, 'exit')
  const kill = () => child.pid && child.exitCode === null && process.kill(-child.pid)
  process.once('exit', kill)
  const version = await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/json/version`), { timeout: 60_000 })
  const socket = new WebSocket((await version.json()).webSocketDebuggerUrl)
  await once(socket, 'open')

  const answers = new Map<number, (message: Message) => void>()
  const listeners = new Map<string, (params: never) => void>()
  socket.addEventListener('message', ({ data }) => {
    const message: Message = JSON.parse(data)
    if (message.id) answers.get(message.id)?.(message)
    else listeners.get(`${message.method} ${message.sessionId}`)?.(message.params as never)
  })
  return {
    send: (method, params = {}, sessionId) =>
      new Promise((resolve, reject) => {
        const id = answers.size + 1
        answers.set(id, ({ result, error }) =>
          error ? reject(new Error(`${method}: ${JSON.stringify(error)}`)) : resolve(result as never),
        )
        socket.send(JSON.stringify({ id, method, params, sessionId }))
      }),
    on: (method, sessionId, listener) => void listeners.set(`${method} ${sessionId}`, listener),
    async stop() {
      socket.close()
      process.off('exit', kill)
      kill()
      await gone
      rmSync(profile, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}
