import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { press } from '#tests/e2e/evening/people'

const labelsIn = (text: string) => [...text.matchAll(/\*\*(.+?)\*\*/gs)].map(([, label]) => label)

/** The numbered steps of a page of the manual. A test must take them all in order, so that the two change together. */
export class Tour {
  readonly #text: string
  readonly #stepsLeft: string[]
  readonly #usedLabels: string[] = []

  constructor(file: string) {
    this.#text = readFileSync(file, 'utf8').replace(/\r?\n +/g, ' ')
    this.#stepsLeft = this.#text.match(/^\d+\. .+/gm) ?? []
  }

  /** Takes the next step, which must have these words. */
  async step(words: string, act: () => Promise<unknown>): Promise<void> {
    expect(this.#stepsLeft.shift() ?? '', 'the next step of the tour').toContain(words)
    await act()
  }

  /** Takes the next step, which must name this label in bold. */
  async use(label: string, act: (label: string) => Promise<unknown>): Promise<void> {
    await this.step(`**${label}**`, () => act(label))
    this.#usedLabels.push(label)
  }

  press(within: Page | Locator, label: string): Promise<void> {
    return this.use(label, () => press(within, label))
  }

  expectFinished(): void {
    expect(this.#stepsLeft, 'steps that were not taken').toEqual([])
    expect(this.#usedLabels, 'the bold labels of the tour').toEqual(labelsIn(this.#text))
  }
}
