/** `npm test` runs the quick tier, and `npm run test:slow` the slow one. */
export type Tier = 'quick' | 'slow'

/** The tier of a unit, integration or browser test file, by its name. */
export function tierOf(file: string): Tier {
  return /\.slow\.(?:test|spec)\.tsx?$/.test(file) ? 'slow' : 'quick'
}

/**
 * A comment line that makes an exception for its file, followed by the reason.
 * - `// @essential`: stays in the quick tier, however long it takes.
 * - `// @not-in-check`: a unit file that `npm run check` runs only if it has changed itself.
 */
export type Mark = 'essential' | 'not-in-check'

/** Whether the text of a test file has this mark. */
export function hasMark(text: string, mark: Mark): boolean {
  return new RegExp(`^// @${mark}\\b`, 'm').test(text)
}
