/**
 * Settings of glibc's malloc, from mallopt(3). By default, each thread gets an arena, and after one large picture the
 * thresholds rise so far that freed memory stays with the process. Other allocators ignore them. The Dockerfile has the same.
 */
const allocatorSettings = {
  MALLOC_ARENA_MAX: '2',
  MALLOC_MMAP_THRESHOLD_: '131072',
  MALLOC_TRIM_THRESHOLD_: '131072',
}

/**
 * The environment of a site's process, where glibc reads these only at the start. The operator's own values stay.
 * @type {<Env extends Record<string, string | undefined>>(env: Env) => Env}
 */
export const withAllocatorSettings = (env) => ({ ...allocatorSettings, ...env })
