import type { Problem } from '#lib/import/planned-item-types'
import { formatFileAndLine } from '#lib/import/view'
import { type Failure, fail, type Result } from '#lib/result'

export type LocatedFailure = Failure & { problem?: Problem }

export function refuseImportOfFile(problem: Problem, code = 'unreadable-file'): { ok: false; failure: LocatedFailure } {
  const message = problem.file ? `${formatFileAndLine(problem)}: ${problem.message}` : problem.message
  const { failure } = fail(code === 'import-too-large' ? 'too-large' : 'invalid', code, message)
  return { ok: false, failure: { ...failure, problem } }
}

/** Aborts an import from nested code that can't return a `Result`, such as while unpacking a damaged archive. */
export class UnreadableError extends Error {
  readonly refusal: ReturnType<typeof refuseImportOfFile>
  constructor(file: string, message: string, code?: 'import-too-large') {
    super(message)
    this.refusal = refuseImportOfFile({ file, line: null, message }, code)
  }
}

export async function catchUnreadableError<T>(work: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof UnreadableError) return error.refusal
    throw error
  }
}
