import type { Result } from '#lib/result'

/** The autosave status: `typing` while the server lacks the latest text, and `kept` once the server has stored it. */
export type AutosaveState = { is: 'untouched' | 'typing' | 'kept' } | { is: 'failed'; message: string }

export type Autosaver = {
  /** Marks the text as changed and schedules a save. */
  changed: () => void
  /** Saves now, if anything has changed. */
  flush: () => void
  /** Cancels the scheduled save, because the form is being submitted or was unmounted. */
  cancel: () => void
}

// The delays before an autosave. They keep an hour of typing within the user's hourly rate limit.
const saveDelayMs = { first: 1_000, between: 5_000, afterFailure: 15_000 }

/** Calls `save` after changes, one call at a time, and again after a failure. */
export function createAutosaver(save: () => Promise<Result<null>>, report: (state: AutosaveState) => void): Autosaver {
  let timer: ReturnType<typeof setTimeout> | undefined
  let [isChanged, isSaving, lastAt] = [false, false, Number.NEGATIVE_INFINITY]

  const scheduleSave = (ms: number) => {
    timer ??= setTimeout(flush, ms)
  }
  const cancelScheduledSave = () => {
    clearTimeout(timer)
    timer = undefined
  }
  async function flush(): Promise<void> {
    cancelScheduledSave()
    if (!isChanged || isSaving) return
    ;[isChanged, isSaving, lastAt] = [false, true, Date.now()]
    const saved = await save()
    isSaving = false
    if (!saved.ok) {
      // Retry, unless the text was invalid: the same text would be refused again.
      isChanged ||= saved.failure.kind !== 'invalid'
      report({ is: 'failed', message: saved.failure.message })
    } else if (!isChanged) report({ is: 'kept' })
    if (isChanged) scheduleSave(saved.ok ? saveDelayMs.between : saveDelayMs.afterFailure)
  }
  return {
    flush,
    changed: () => {
      isChanged = true
      report({ is: 'typing' })
      scheduleSave(Math.max(saveDelayMs.first, lastAt + saveDelayMs.between - Date.now()))
    },
    cancel: () => {
      isChanged = false
      cancelScheduledSave()
    },
  }
}
