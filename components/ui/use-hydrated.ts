import { useSyncExternalStore } from 'react'

const noSubscription = () => () => undefined

/** False on the server and during hydration. True from the start in a component that appears later. */
export function useHydrated(): boolean {
  return useSyncExternalStore(
    noSubscription,
    () => true,
    () => false,
  )
}
