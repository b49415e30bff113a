import process from 'node:process'
import * as fc from 'fast-check'
import { expect } from 'vitest'

const oddCharacters = [
  ' ',
  '\t',
  '\r',
  '\n',
  '\r\n',
  '\0',
  '\ud800',
  '\u2028',
  'é',
  '"',
  '\\',
  '<',
  '@',
  ':',
  ';',
  'a',
  '1',
]

/**
 * Valid samples with damage: text is cut out, and pieces are put in, once or in long runs. The runs reveal parsers whose time
 * grows faster than their input.
 * @param pieces - text that has a meaning to the parser
 * @param longestRun - in characters
 */
export function damaged(
  samples: readonly string[],
  pieces: readonly string[],
  longestRun: number,
): fc.Arbitrary<string> {
  const piece = fc.constantFrom(...pieces, ...oddCharacters)
  const change = fc.record({
    at: fc.noBias(fc.nat()),
    cut: fc.constantFrom(0, 0, 1, 12),
    run: piece,
    length: fc.constantFrom(0, 1, longestRun),
    end: fc.string({ unit: piece, maxLength: 3 }),
  })
  return fc
    .tuple(fc.constantFrom(...samples), fc.array(change, { minLength: 1, maxLength: 3 }))
    .map(([sample, changes]) =>
      changes
        .map((one) => ({ ...one, at: one.at % (sample.length + 1) }))
        // From the end, so that no change lands in the run of another.
        .toSorted((a, b) => b.at - a.at)
        .reduce(
          (text, { at, cut, run, length, end }) =>
            text.slice(0, at) + run.repeat(Math.ceil(length / run.length)) + end + text.slice(at + cut),
          sample,
        ),
    )
}

/** Fails if the work takes over a second of CPU time, which does not depend on how busy the machine is. */
export async function promptly<T>(work: () => T | Promise<T>): Promise<T> {
  const before = process.cpuUsage()
  const result = await work()
  expect(process.cpuUsage(before).user / 1_000, 'CPU time in ms').toBeLessThan(1_000)
  return result
}

/** Checks many inputs, each within the bound of `promptly`. Does not shrink a failure, since each try could be slow. */
export async function fuzz<T>(
  inputs: fc.Arbitrary<T>,
  numRuns: number,
  check: (input: T) => void | Promise<void>,
): Promise<void> {
  await fc.assert(
    fc.property(inputs, (input) => promptly(() => check(input))),
    { numRuns, endOnFailure: true },
  )
}
