'use client'

import { onDemand } from '#components/board/parts/on-demand.ts'

/** Lazily loads the components for a room that is split into tables. Null if the room is not split. */
export const useTables = onDemand(
  () => import('./table-bar.tsx'),
  ({ view }) => view.tables !== undefined,
)
