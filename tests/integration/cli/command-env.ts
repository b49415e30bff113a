import { compileCacheFolder } from '#tests/support/compile-cache'

/** What a command needs to run. */
export const commandEnv = {
  NODE_ENV: 'test',
  PATH: process.env.PATH ?? '',
  NODE_COMPILE_CACHE: compileCacheFolder,
} as const
