/** A toast's message. `id` tells apart repeated messages with the same text. */
export type ToastMessage = { id: number; text: string }

let last: ToastMessage | null = null
const listeners = new Set<() => void>()

export function showToast(text: string): void {
  last = { id: (last?.id ?? 0) + 1, text }
  for (const listener of listeners) listener()
}

export function subscribeToToasts(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const latestToast = (): ToastMessage | null => last
