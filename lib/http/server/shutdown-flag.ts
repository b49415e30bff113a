// The flag is kept on globalThis, because Next's bundles and plain Node do not share modules.
const shared = globalThis as { __quorumStopping?: boolean }

/** Marks this process as stopping: it finishes open requests and accepts no new ones. */
export function markStopping(stopping = true): void {
  shared.__quorumStopping = stopping
}

export function isStopping(): boolean {
  return shared.__quorumStopping === true
}
