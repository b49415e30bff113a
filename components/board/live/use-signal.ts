import { useSyncExternalStore } from 'react'
import { canGive, type Signal, signalIsOn, subscribeSignals } from './signals.ts'

/** Whether an alert is turned on in this browser. Null on the server, or if the browser doesn't support it. */
export function useSignal(signal: Signal): boolean | null {
  return useSyncExternalStore(
    subscribeSignals,
    () => (canGive(signal) ? signalIsOn(signal) : null),
    () => null,
  )
}
