import { createContext, use } from 'react'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import type { Id } from '#domains/board/model/state'

/**
 * What the board's dialog shows. A `confirm` dialog runs the command of the button that the user picks.
 * Share is `invite`, since a kind becomes a class, and ad blockers hide classes with “share”.
 */
export type DialogRequest =
  | { kind: 'menu' | 'invite' | 'people' | 'name' | 'log' | 'shortcuts' | 'alerts' | 'missed' | 'join' }
  | { kind: 'settings' | 'phase-timer' | 'paper' | 'reset-votes' | 'tables' | 'choose-table' | 'speakers' }
  | { kind: 'close' | 'start-over' | 'carry-over' | 'edit-takeaway' }
  | { kind: 'propose' | 'sign-in'; idea?: string }
  | { kind: 'topic' | 'edit' | 'edit-title' | 'merge'; topicId: Id }
  | { kind: 'note' | 'edit-note' | 'takeaway'; lineId: Id }
  | { kind: 'confirm'; title: string; text: string; choices: { yes: string; command: CommandDraft }[] }

export const OpenDialogContext = createContext<(dialog: DialogRequest) => void>(() => undefined)

export function useDialog(): (dialog: DialogRequest) => void {
  return use(OpenDialogContext)
}

export const LiveRegionHostContext = createContext<Element | null>(null)

/** The open dialog's element for screen reader announcements, as the page behind it is inert. Null without a dialog. */
export function useLiveRegionHost(): Element | null {
  return use(LiveRegionHostContext)
}
