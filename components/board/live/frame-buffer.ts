import type { FrameName } from './event-stream-connection.ts'
import type { Lifetime } from './lifetime.ts'
import { createPressTracker } from './press-tracker.ts'
import { isTabHidden } from './tab-visibility.ts'

export type BufferedFrame = { name: FrameName; data: string }

const frameBatchMs = 8

/** Collects frames for a few ms, so that a board patch and its matching `me` frame cause only one render. */
export function createFrameBuffer(lifetime: Lifetime, applyFrames: (frames: readonly BufferedFrame[]) => void) {
  const presses = createPressTracker()
  let buffered: BufferedFrame[] = []

  function flush(): void {
    const frames = buffered
    buffered = []
    applyFrames(frames)
  }

  return {
    add(frame: BufferedFrame): void {
      buffered.push(frame)

      // In a hidden tab, apply the frames at once: timers run late there, which would delay the alerts.
      if (isTabHidden()) flush()
      else if (buffered.length === 1) lifetime.runLater(() => presses.afterPress(flush), frameBatchMs)
    },
    /** Applies the frames that came just before a stop, since the stream resumes after them. */
    flushLeftovers(): void {
      if (buffered.length > 0) flush()
    },
    /** Holds frames back during a press. Returns a function that stops that. */
    watchPresses: presses.start,
  }
}
