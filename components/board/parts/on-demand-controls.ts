'use client'

import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { createLazyModuleHook } from './lazy-module-hook.ts'

/** Lazily loads the timer and speaker buttons for the discussion. Returns null for a viewer who may not use them. */
export const useDiscussionControls = createLazyModuleHook(
  () => import('#components/board/stage/discussion-buttons.tsx'),
  mayRunDiscussion,
)

/** Lazily loads the moderator's buttons. Returns null for other viewers. */
export const useModeratorControls = createLazyModuleHook(
  async () => {
    const [phases, menus] = await Promise.all([
      import('#components/board/phase-bar.tsx'),
      import('#components/board/topics/moderator-menus.tsx'),
      // Moderators also need the timer buttons. Load them in parallel, so that hydration waits only once.
      useDiscussionControls.load(),
    ])
    return { ...phases, ...menus }
  },
  ({ me }) => me?.moderator === true,
)
