import { type Failure, fail, type Result } from '../../result.ts'
import type { Problem } from '../model.ts'
import { placeOf } from '../view.ts'

/** A refusal that knows its place in the files. */
export type Located = Failure & { problem?: Problem }

/** The refusal of a whole import because of one place in its files. */
export function refusalAt(problem: Problem, code = 'unreadable-file'): { ok: false; failure: Located } {
  const message = problem.file ? `${placeOf(problem)}: ${problem.message}` : problem.message
  const { failure } = fail(code === 'import-too-large' ? 'too-large' : 'invalid', code, message)
  return { ok: false, failure: { ...failure, problem } }
}

/** Ends an import from within, such as while a damaged archive is unpacked. */
export class Unreadable extends Error {
  readonly refusal: ReturnType<typeof refusalAt>
  constructor(file: string, message: string, code?: 'import-too-large') {
    super(message)
    this.refusal = refusalAt({ file, line: null, message }, code)
  }
}

/** Turns `Unreadable` back into a refusal. */
export async function orRefusal<T>(work: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof Unreadable) return error.refusal
    throw error
  }
}
