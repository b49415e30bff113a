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

  onTestRunEnd(ended: readonly TestModule[]): void {
    const runs = this.#begun.map(
      (file): FileRun => ({
        file: relative('.', file.moduleId),
        // A queued file is only a placeholder, which gets no times.
        ms: timeOf(ended.find(({ id }) => id === file.id) ?? file),
        worker: `${file.project.name} ${file.diagnostic().concurrencyId}`,
      }),
    )
    writeFileSync(process.env.QUORUM_TEST_FILES_REPORT ?? '', JSON.stringify(runs))
  }
}

function timeOf(file: TestModule): number {
  const { setupDuration, collectDuration, duration } = file.diagnostic()
  return setupDuration + collectDuration + duration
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
