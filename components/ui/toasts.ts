/** A toast's message. `id` tells apart repeated messages with the same text. */
export type ToastMessage = { id: number; text: string }

let last: ToastMessage | null = null
const listeners = new Set<() => void>()

export function showToast(text: string): void {
  last = { id: (last?.id ?? 0) + 1, text }
  for (const listener of listeners) listener()
}

/** Subscribes to new toasts, in the form that `useSyncExternalStore` expects. */
export function subscribeToToasts(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** The latest toast; null if there was none. */
export const latestToast = (): ToastMessage | null => last
