import { useSyncExternalStore } from 'react'
import { type AlertKind, canGive, isAlertEnabled, subscribeToAlertSettings } from './signals.ts'

/** Whether an alert is turned on in this browser. Null on the server, or if the browser doesn't support it. */
export function useSignal(signal: AlertKind): boolean | null {
  return useSyncExternalStore(
    subscribeToAlertSettings,
    () => (canGive(signal) ? isAlertEnabled(signal) : null),
    () => null,
  )
}
