export function median(values: readonly number[]): number {
  const sorted = sortedIfComplete(values)
  const middle = sorted.length / 2
  const [low = Number.NaN, high = Number.NaN] = [sorted[Math.ceil(middle) - 1], sorted[Math.floor(middle)]]
  return (low + high) / 2
}

/** The smallest value that at least this share of all values does not exceed (nearest rank). */
export function percentile(values: readonly number[], share: number): number {
  const sorted = sortedIfComplete(values)
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN
}

/** Empty if a reading is missing, so that the others cannot meet a goal without it. */
function sortedIfComplete(values: readonly number[]): number[] {
  return values.some(Number.isNaN) ? [] : values.toSorted((a, b) => a - b)
}

/** A figure of the site and the same of the yardstick. */
export type Pair = { ours: number; yardstick: number }

/** Figures of one run, by name. */
export type Figures = Readonly<Record<string, number>>

export type Run = () => Promise<Figures>

/** Runs all sides alternately, so that other load on the machine affects them equally. Returns medians. */
export async function inTurn<Side extends string>(
  rounds: number,
  sides: Readonly<Record<Side, Run>>,
): Promise<Record<Side, Figures>> {
  const runs = new Map<Side, Figures[]>()
  const names = Object.keys(sides) as Side[]
  for (let round = 0; round < rounds; round++)
    for (const name of names) runs.set(name, [...(runs.get(name) ?? []), await runSide(name, sides[name])])
  return Object.fromEntries(names.map((name) => [name, mediansOf(runs.get(name) ?? [])])) as Record<Side, Figures>
}

/** Names the side in an error, since a failure of the yardstick looks like one of ours. */
function runSide(name: string, run: Run): Promise<Figures> {
  return run().catch((cause: Error) => {
    throw new Error(`${name}: ${cause.message}`, { cause })
  })
}

export function mediansOf(runs: readonly Figures[]): Figures {
  const names = Object.keys(runs[0] ?? {})
  return Object.fromEntries(names.map((name) => [name, median(runs.map((figures) => figures[name] ?? Number.NaN))]))
}

/** Combines the same figure of both sides. */
export function pairOf(figure: string, ours: Figures, yardstick: Figures = {}): Pair {
  return { ours: ours[figure] ?? Number.NaN, yardstick: yardstick[figure] ?? Number.NaN }
}

export function p50p99(delays: readonly number[]): { p50: number; p99: number } {
  return { p50: percentile(delays, 0.5), p99: percentile(delays, 0.99) }
}

/** Milliseconds on a clock that all processes of this machine share and that is never adjusted. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6
}
