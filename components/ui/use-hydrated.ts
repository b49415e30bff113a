import { useSyncExternalStore } from 'react'

const noSubscription = () => () => undefined

/** False on the server and during hydration, then true. A component that mounts after hydration gets true at once. */
export function useHydrated(): boolean {
  return useSyncExternalStore(
    noSubscription,
    () => true,
    () => false,
  )
}
