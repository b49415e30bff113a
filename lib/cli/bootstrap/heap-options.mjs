import { usableMemory } from '../../programs/memory.mjs'

/** The limit of each half of V8's young generation, in MB. `npm run bench -- heap` compares it with others. */
const semiSpaceMb = 16
/** Node takes at most a 64th of the memory by itself. With this much or less, our limit would only raise that. */
const smallMemory = 64 * semiSpaceMb * 2 ** 20

/**
 * Node's options for a site's process, which V8 reads only at its start. None if the operator's NODE_OPTIONS set the
 * size, because the command line would override them. lib/cli/serve/heap.ts tunes the old generation at run time.
 * @type {(env: Record<string, string | undefined>, memory?: number) => string[]}
 */
export function heapOptionsOf({ NODE_OPTIONS = '' }, memory = usableMemory()) {
  const isSetByOperator = /--max[-_](?:semi[-_]space|heap)[-_]size/.test(NODE_OPTIONS)

  return isSetByOperator || memory <= smallMemory ? [] : [`--max-semi-space-size=${semiSpaceMb}`]
}
