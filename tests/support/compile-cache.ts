/** For `NODE_COMPILE_CACHE`. The commands that tests start share most modules, which take seconds to compile without a cache. */
export const compileCacheFolder = '.data/compiled-for-tests'
