/**
 * Connections outside the pools: for notifications and the worker's locks, and two for short uses, which are the search
 * for dead workers, a backup and the liveness check.
 */
const singleConnections = 4

/** Divides DATABASE_CONNECTIONS among a process's pools. The job queue needs two, since one only listens for new jobs. */
export function poolSizesOf(connections: number): Record<'main' | 'boards' | 'jobs' | 'rateLimits', number> {
  const boards = Math.floor(connections / 6)
  const jobs = Math.floor(connections / 5)
  const rateLimits = Math.floor(connections / 12)
  return { main: connections - singleConnections - boards - jobs - rateLimits, boards, jobs, rateLimits }
}
