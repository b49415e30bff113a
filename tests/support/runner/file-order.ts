import { writeFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import process from 'node:process'
import { BaseSequencer, type Reporter, type TestModule, type TestSpecification } from 'vitest/node'

// Timing decides which files share a worker. These two record that order, and repeat it.

/** Writes each worker's files, in the order in which it ran them, to the JSON file that QUORUM_TEST_ORDER_REPORT names. */
export default class FileOrderReporter implements Reporter {
  readonly #begun: TestModule[] = []

  // Not at a file's end, because a file that kills its worker has none.
  onTestModuleQueued(file: TestModule): void {
    this.#begun.push(file)
  }

  onTestRunEnd(): void {
    const workers = Map.groupBy(this.#begun, (file) => `${file.project.name} ${file.diagnostic().concurrencyId}`)
    const orders = [...workers.values()].map((files) => files.map(({ moduleId }) => relative('.', moduleId)))

    writeFileSync(process.env.QUORUM_TEST_ORDER_REPORT ?? '', JSON.stringify(orders))
  }
}

/** A new clone has no timings, so Vitest starts with the largest files. The season's is small, but takes longest. */
const isSeason = ({ moduleId }: TestSpecification) => moduleId.endsWith('/season.slow.test.ts')

/** Runs the files in the order of QUORUM_TEST_ORDER, a JSON list. Without it, the slowest come first. */
export class GivenOrderSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const usual = await super.sort(files)
    const given: string[] = JSON.parse(process.env.QUORUM_TEST_ORDER ?? '[]')
    const placeOf = ({ moduleId }: TestSpecification) => given.findIndex((file) => resolve(file) === resolve(moduleId))

    return usual.toSorted((a, b) => placeOf(a) - placeOf(b) || Number(isSeason(b)) - Number(isSeason(a)))
  }
}
