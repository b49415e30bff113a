import { writeFileSync } from 'node:fs'
import process from 'node:process'
import type { FullConfig, Suite } from '@playwright/test/reporter'

/** A reporter for Vitest and Playwright. It keeps a text such as "3 of 40 files" in the file that QUORUM_TEST_PROGRESS names. */
export default class ProgressReporter {
  readonly #file = process.env.QUORUM_TEST_PROGRESS
  #done = 0
  #total = ''

  // Vitest calls these two. It knows only the number of files in advance.
  onTestRunStart(files: readonly unknown[]): void {
    this.#total = `${files.length} files`
    this.#write()
  }

  onTestModuleEnd(): void {
    this.#done++
    this.#write()
  }

  // Playwright calls these two.
  onBegin(_config: FullConfig, suite: Suite): void {
    this.#total = `${suite.allTests().length} tests`
    this.#write()
  }

  onTestEnd(): void {
    this.#done++
    this.#write()
  }

  #write(): void {
    if (this.#file) writeFileSync(this.#file, `${this.#done} of ${this.#total}`)
  }
}
