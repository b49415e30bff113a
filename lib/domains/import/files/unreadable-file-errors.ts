import type { Problem } from '#domains/import/planned-item-types'
import { formatFileAndLine } from '#domains/import/view'
import { type Failure, fail, type Result } from '#lib/result'

export type LocatedFailure = Failure & { problems?: Problem[] }

export function refuseImportOfFile(
  reasons: Problem | Problem[],
  code = 'unreadable-file',
): { ok: false; failure: LocatedFailure } {
  const problems = [reasons].flat()
  const messages = problems.map((one) => (one.file ? `${formatFileAndLine(one)}: ${one.message}` : one.message))
  const { failure } = fail(code === 'import-too-large' ? 'too-large' : 'invalid', code, messages.join(' '))
  return { ok: false, failure: { ...failure, problems } }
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
