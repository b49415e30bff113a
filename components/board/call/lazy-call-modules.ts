'use client'

import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'

/** Lazily loads the alerts and the tab's status, for a meeting that is underway or a running countdown. */
export const useMeetingAlerts = createLazyModuleHook(
  () => import('./meeting-alerts.tsx'),
  ({ underway, view }) => underway || (view.stage !== 'closed' && (view.current ?? view.clock) !== null),
)

/** Lazily loads what a meeting on a call needs: for participants while it is underway, and for moderators before, too. */
export const useCallBar = createLazyModuleHook(
  () => import('./call-bar.tsx'),
  ({ meeting, underway, view, me }) =>
    (meeting?.mode === 'online' || meeting?.mode === 'hybrid') &&
    (me?.moderator ? view.stage !== 'closed' : underway && me?.removed === false),
)
