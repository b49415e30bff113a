import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate as pause } from 'node:timers/promises'
import { fail, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** How long an import may block the event loop. It is short because one live vote takes several turns of the loop. */
const maxBusyMs = 4
let busySince = 0

const signals = new AsyncLocalStorage<AbortSignal>()

/**
 * Lets other requests run once the import has been busy for `maxBusyMs`, which keeps live boards responsive. Throws if
 * `runAbortablePreview` has canceled the import.
 */
export async function yieldIfBusy(): Promise<void> {
  signals.getStore()?.throwIfAborted()
  if (performance.now() - busySince < maxBusyMs) return
  await pause()
  busySince = performance.now()
}

/** Runs an import preview that `signal` can cancel. Once aborted, `work` stops at its next `yieldIfBusy`. */
export async function runAbortablePreview<T>(signal: AbortSignal, work: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await signals.run(signal, work)
  } catch (error) {
    if (error !== signal.reason) throw error
    return fail('conflict', 'preview-stopped', t('The preview was stopped.'))
  }
}
