/** What a command needs to run. The commands share most modules, which take seconds to compile without the cache. */
export const commandEnv = {
  NODE_ENV: 'test',
  PATH: process.env.PATH ?? '',
  NODE_COMPILE_CACHE: 'tests/.results/compiled',
} as const
