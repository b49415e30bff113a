/**
 * Settings of glibc's malloc, from mallopt(3). By default, it has many arenas, and raises both thresholds after a large picture,
 * so freed memory stays with the process. Setting them stops that. Trimming only from 1 MB saves system calls.
 * The embedded PostgreSQL inherits them. Other allocators ignore these variables. The Dockerfile has the same.
 */
const allocatorSettings = {
  MALLOC_ARENA_MAX: '2',
  MALLOC_MMAP_THRESHOLD_: '131072',
  MALLOC_TRIM_THRESHOLD_: '1048576',
}

/**
 * The environment of a site's process, where glibc reads these only at the start. The operator's own values stay.
 * @type {<Env extends Record<string, string | undefined>>(env: Env) => Env}
 */
export const withAllocatorSettings = (env) => ({ ...allocatorSettings, ...env })
