import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { currentBuildFolder } from '#lib/cli/serve/build'

// How tests start a site's program with less CPU time. Those of a first start, an upgrade and the package run `npm start` instead.

/**
 * Node's arguments for a site. With a heap limit, the site doesn't trade time for memory, and its pages come from the compile
 * cache too: see `keepHeapSmall`.
 */
export const siteArguments = ['--disable-warning=ExperimentalWarning', '--max-old-space-size=2048', 'lib/cli/start.ts']

let buildFolder: string | undefined

/** Turns on the build's compile cache from a program's first line. A site does that itself only after it has loaded much code. */
export function compileCacheEnv(): Record<string, string> {
  buildFolder ??= resolve(currentBuildFolder())

  return existsSync(buildFolder) ? { NODE_COMPILE_CACHE: resolve(buildFolder, 'quorum-compiled') } : {}
}
