import { writeFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import process from 'node:process'
import { BaseSequencer, type Reporter, type TestModule, type TestSpecification } from 'vitest/node'

// Timing decides which files share a worker. These two record that order, and repeat it.

/** How long a test file took. Only Vitest's files have a `worker`, with whose other files they share a process. */
export type FileRun = { file: string; ms: number; worker?: string }

/**
 * Writes the files, in the order in which they began, to the JSON file that QUORUM_TEST_FILES_REPORT names. Vitest's own
 * JSON report has no workers, and leaves imports and hooks out of a file's time.
 */
export default class FileRunReporter implements Reporter {
  readonly #begun: TestModule[] = []

  // Not at a file's end, because a file that kills its worker has none.
  onTestModuleQueued(file: TestModule): void {
    this.#begun.push(file)
  }

  onTestRunEnd(): void {
    writeFileSync(process.env.QUORUM_TEST_FILES_REPORT ?? '', JSON.stringify(this.#begun.map(fileRunOf)))
  }
}

function fileRunOf(file: TestModule): FileRun {
  const { setupDuration, collectDuration, duration, concurrencyId } = file.diagnostic()

  return {
    file: relative('.', file.moduleId),
    ms: setupDuration + collectDuration + duration,
    worker: `${file.project.name} ${concurrencyId}`,
  }
}

/** A new clone has no timings, so Vitest starts with the largest files. The season's is small, but takes longest. */
const isSeason = ({ moduleId }: TestSpecification) => moduleId.endsWith('/season.test.ts')

/** Runs the files in the order of QUORUM_TEST_ORDER, a JSON list. Without it, the slowest come first. */
export class GivenOrderSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const usual = await super.sort(files)
    const given: string[] = JSON.parse(process.env.QUORUM_TEST_ORDER ?? '[]')
    const placeOf = ({ moduleId }: TestSpecification) => given.findIndex((file) => resolve(file) === resolve(moduleId))

    return usual.toSorted((a, b) => placeOf(a) - placeOf(b) || Number(isSeason(b)) - Number(isSeason(a)))
  }
}
