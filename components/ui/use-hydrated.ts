import { useBrowserValue } from './use-browser-value.ts'

/** False on the server and during hydration, then true. A component that mounts after hydration gets true at once. */
export function useHydrated(): boolean {
  return useBrowserValue(() => true, false)
}
