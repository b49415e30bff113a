import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate as pause } from 'node:timers/promises'
import { fail, type Result } from '../result.ts'

/** A vote takes several turns of the event loop, and waits up to this long for each. */
const longestMs = 4
let since = 0

const signals = new AsyncLocalStorage<AbortSignal>()

/**
 * Lets the site answer other requests, such as those of a live board, if an import has been busy for a while. Throws if
 * `untilAborted` has stopped the import.
 */
export async function giveWay(): Promise<void> {
  signals.getStore()?.throwIfAborted()
  if (performance.now() - since < longestMs) return
  await pause()
  since = performance.now()
}

/** Runs the work of a preview. Once the signal is aborted, the work ends at its next `giveWay`. */
export async function untilAborted<T>(signal: AbortSignal, work: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await signals.run(signal, work)
  } catch (error) {
    if (error !== signal.reason) throw error
    return fail('conflict', 'preview-stopped', 'The preview was stopped.')
  }
}
