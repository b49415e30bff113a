import { useSyncExternalStore } from 'react'

const noSubscription = () => () => undefined

/** A value that only the browser knows, and that doesn't change. It is `fallback` on the server and during hydration. */
export function useBrowserValue<T>(read: () => T, fallback: T): T {
  return useSyncExternalStore(noSubscription, read, () => fallback)
}
