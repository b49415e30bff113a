import { setFlagsFromString } from 'node:v8'
import { countOpenStreams } from '#lib/realtime/open-stream-registry'
import { minuteMs } from '#lib/time/lengths'
import { nodeMajor } from '../../programs/install.mjs'

/** How much the heap may grow between two full garbage collections, in percent. */
const growthPercent = 30
/** At this many open board streams, stop the extra garbage collections: they triple the p99 latency for 500 voters. */
const largeMeetingStreams = 50
/**
 * A meeting stays large this long, because locked phones close their streams, and all return for the next vote. V8 sets
 * its next limit at each full collection, so one in between would cause another in the middle of that vote.
 */
const staysLargeMs = 15 * minuteMs

function hasHeapLimit(): boolean {
  const options = [process.env.NODE_OPTIONS ?? '', ...process.execArgv]
  return options.some((option) => /--max[-_](?:old[-_]space|heap)[-_]size/.test(option))
}

/**
 * Makes V8 collect garbage more often, except during a large meeting and for 15 minutes after. By default, a machine
 * with much memory lets the heap grow to four times the live data. No size limit is set, so large imports and exports
 * get enough memory.
 */
export function keepHeapSmall(): void {
  // Node warns that changing a V8 flag after the start can crash, so this runs only on the version that is tested.
  if (Number.parseInt(process.versions.node, 10) !== nodeMajor || hasHeapLimit()) return
  let percent = 0
  let largeUntil = 0
  setInterval(() => {
    if (countOpenStreams() >= largeMeetingStreams) largeUntil = performance.now() + staysLargeMs

    // The value 0 restores V8's default.
    const wanted = performance.now() < largeUntil ? 0 : growthPercent
    if (wanted !== percent) setFlagsFromString(`--heap-growing-percent=${wanted}`)
    percent = wanted
  }, 250).unref()
}
