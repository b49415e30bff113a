declare module 'vitest' {
  interface TaskMeta {
    /** Why the test is skipped. */
    skipped?: string
  }
}

/** Options of a test or suite that is skipped unless this machine has `what`. The run names that at its end. */
export function needs(what: string, present: unknown): { skip: boolean; meta: { skipped?: string } } {
  return present ? { skip: false, meta: {} } : { skip: true, meta: { skipped: `needs ${what}` } }
}
