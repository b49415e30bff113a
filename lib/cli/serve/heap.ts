import { setFlagsFromString } from 'node:v8'
import { countOpenStreams } from '#lib/realtime/streams'
import { nodeMajor } from '../../programs/install.mjs'

/** How much the heap may grow between two full garbage collections, in percent. */
const growthPercent = 30
/** From this many board streams on, the heap grows freely: a full collection triples the p99 latency for 500 voters. */
const largeMeetingStreams = 50

function hasHeapLimit(): boolean {
  const options = [process.env.NODE_OPTIONS ?? '', ...process.execArgv]
  return options.some((option) => /--max[-_](?:old[-_]space|heap)[-_]size/.test(option))
}

/**
 * Collects garbage sooner, except during a large meeting. On a machine with much memory, V8 lets the heap grow to four times
 * the live data. This sets no limit, so large imports and exports still get the memory that they need.
 */
export function keepHeapSmall(): void {
  // Node warns that changing a V8 flag after the start can crash, so this runs only on the version that is tested.
  if (Number.parseInt(process.versions.node, 10) !== nodeMajor || hasHeapLimit()) return
  let percent = 0
  setInterval(() => {
    // The value 0 restores V8's default.
    const wanted = countOpenStreams() < largeMeetingStreams ? growthPercent : 0
    if (wanted !== percent) setFlagsFromString(`--heap-growing-percent=${wanted}`)
    percent = wanted
  }, 250).unref()
}
