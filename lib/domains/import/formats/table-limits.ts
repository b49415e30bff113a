import { usableMemory } from '../../../programs/memory.mjs'

/** A machine that is sold with 1 GB reports a little less. */
const smallServerBytes = 900 * 2 ** 20

/** How large a table may be. Reading one takes many times its size, so a server with under 1 GB accepts less. */
export function tableLimits(): { maxCells: number; maxUnpackedMegabytes: number } {
  return usableMemory() < smallServerBytes
    ? { maxCells: 2_000_000, maxUnpackedMegabytes: 30 }
    : { maxCells: 10_000_000, maxUnpackedMegabytes: 120 }
}
