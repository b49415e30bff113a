'use client'

import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'

/** Lazily loads the components for a room that is split into tables. Null if the room is not split. */
export const useTableComponents = createLazyModuleHook(
  () => import('./choose-table.tsx'),
  ({ view }) => view.tables !== undefined,
)
