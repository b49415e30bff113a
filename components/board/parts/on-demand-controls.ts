'use client'

import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { createLazyModuleHook } from './lazy-module-hook.ts'

/** Lazily loads the buttons that run the discussion. Returns null for a viewer who may not use them. */
export const useStageControls = createLazyModuleHook(
  () => import('#components/board/stage/controls.tsx'),
  mayRunDiscussion,
)

/** Lazily loads a moderator's other buttons: phases, settings, order, merging and hiding. Null for everyone else. */
export const useModeratorControls = createLazyModuleHook(
  async () => {
    const [phases, menus] = await Promise.all([
      import('#components/board/phase-bar.tsx'),
      import('#components/board/topics/moderate.tsx'),
      // Loaded in parallel, so that hydration waits only once.
      useStageControls.load(),
    ])
    return { ...phases, ...menus }
  },
  ({ me }) => me?.moderator === true,
)
