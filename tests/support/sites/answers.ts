import type { ChildProcess } from 'node:child_process'
import { setTimeout as wait } from 'node:timers/promises'

/**
 * Waits until the site that `child` serves responds.
 * @throws if the process exits first, or after `patienceMs`
 */
export async function untilAnswers(child: ChildProcess, url: string, patienceMs = 120_000): Promise<void> {
  const late = Date.now() + patienceMs
  while (Date.now() < late) {
    if (child.exitCode !== null || child.signalCode !== null)
      throw new Error(`The site at ${url} exited before it responded (${child.signalCode ?? child.exitCode}).`)
    const answer = await fetch(`${url}/api/health`, { signal: AbortSignal.timeout(5_000) }).catch(() => null)
    await answer?.body?.cancel()
    // A 4xx counts too: a site behind a proxy refuses direct requests.
    if (answer && answer.status < 500) return
    await wait(100)
  }
  throw new Error(`The site at ${url} did not respond within ${patienceMs / 1000} s.`)
}
