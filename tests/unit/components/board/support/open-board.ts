import { AppRouterContext } from 'next/dist/shared/lib/app-router-context.shared-runtime'
import { type ContextType, createElement, type ReactNode } from 'react'
import { Board } from '#components/board/board.tsx'
import type { Viewer } from '#components/board/live/store.ts'
import type { BoardEvent } from '#components/board/parts/event-context.tsx'
import type { Board as BoardState } from '#domains/board/model/state'
import { attended } from '#tests/unit/board/boards'
import { event as usualEvent } from './board-event.ts'
import { LiveSite } from './live-site.ts'
import { load, render, startBrowser, texts } from './page.ts'

// The board loads these on demand, which fake timers can't wait for.
await import('#components/board/closing/closed-summary.tsx')
await import('#components/board/stage/meeting-parts.ts')
await import('#components/board/dialogs/dialog.tsx')

type Who = 'ana' | 'bo' | 'mo' | null
type Options = { event?: Partial<BoardEvent>; viewer?: Partial<Viewer>; hash?: string }

export const topicLabel = 'What should we talk about?'
export const takeawayLabel = 'What’s your takeaway?'

export const notSaved = (): string[] => texts('.not-saved li')

export function viewerOf(who: Who): Viewer {
  const member = who === 'bo' || who === 'mo' ? { id: `person-${who}`, name: who } : null
  const moderator = who === 'mo'
  return { member, moderator, moderatesEvent: moderator, organizer: moderator, going: false }
}

/**
 * Shows the whole board to the guest Ana, the member Bo, the moderator Mo or a visitor, until the test ends. Its online event
 * has just begun. The test's file ends in `.dom.test.ts`, and acts with the functions of `page.ts`.
 */
export async function openBoard(who: Who, board: BoardState, options: Options = {}) {
  const event = { ...usualEvent, mode: 'online' as const, ...options.event }
  const site = new LiveSite(attended(board), who, { ...viewerOf(who), ...options.viewer }, event)
  const router = { refresh: () => setTimeout(() => render(page())) } as unknown as ContextType<typeof AppRouterContext>

  function page(): ReactNode {
    const shown = createElement(Board, { first: site.page(), event, serve: site.serve })
    return createElement(AppRouterContext, { value: router }, shown)
  }

  /** Loads the page again: in the same browser, or as someone else. */
  function reload(as?: Who): Promise<void> {
    if (as !== undefined) Object.assign(site, { who: as, viewer: viewerOf(as) })
    return load(page())
  }

  startBrowser()
  location.hash = options.hash ?? ''
  await reload()
  return { site, reload }
}
