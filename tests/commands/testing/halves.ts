import { Refusal } from '#lib/cli/command/refusal'
import type { Project } from '#tests/commands/testing/suites'

/** `project` is one of Vitest's, or `playwright`. */
export type SlowSuite = { name: string; project: Project | 'playwright' }

/** The two halves of the slow tier. The lists of a half run at the same time, and the suites of a list one after the other. */
export const halves = {
  browsers: [[{ name: 'other paths in a browser', project: 'playwright' }]],
  rest: [
    // These have one worker each, and often wait.
    [
      { name: 'with sites of their own', project: 'own-sites' },
      { name: 'over HTTP', project: 'site' },
      { name: 'journey', project: 'journey' },
    ],
    // The seasons take longest and use only one worker, so their suite starts first.
    [
      { name: 'slow integration tests', project: 'slow-integration' },
      { name: 'slow unit tests', project: 'slow-unit' },
      { name: 'imports of real files', project: 'samples' },
    ],
  ],
} satisfies Record<string, SlowSuite[][]>

export type Half = keyof typeof halves

/**
 * The half that `--half` names, or both without it.
 * @throws Refusal for another name, or together with files
 */
export function chooseHalves(half: string | undefined, files: string[]): Half[] {
  if (half === undefined) return ['rest', 'browsers']
  if (files.length > 0) throw new Refusal('Name either files or --half, not both.')
  if (!Object.hasOwn(halves, half)) throw new Refusal(`--half takes browsers or rest, not ${JSON.stringify(half)}.`)

  return [half as Half]
}
