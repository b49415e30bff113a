import { onGesture } from './gestures.ts'

/**
 * Keeps the screen on with a wake lock, where supported. Requests it again as needed: browsers release it when the page
 * is hidden, and Safari refuses it until the first tap. Returns a function that releases the lock.
 */
export function keepScreenOn(): () => void {
  let lock: WakeLockSentinel | null = null
  let asking = false
  let over = false

  async function hold(): Promise<void> {
    if (asking || lock?.released === false || document.visibilityState !== 'visible') return
    asking = true
    lock = (await navigator.wakeLock?.request('screen').catch(() => null)) ?? null
    asking = false
    if (over) void lock?.release()
  }

  void hold()
  const forget = onGesture(hold)
  document.addEventListener('visibilitychange', hold)
  return () => {
    over = true
    forget()
    document.removeEventListener('visibilitychange', hold)
    void lock?.release()
  }
}
