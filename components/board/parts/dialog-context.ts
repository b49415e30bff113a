import { createContext, use } from 'react'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import type { Id } from '#lib/board/model/state'

/** What the board's dialog shows. A `confirm` dialog runs the command of the button that the user picks. */
export type DialogKind =
  | { kind: 'propose'; idea?: string }
  | { kind: 'join'; slug: string; idea: string; voting: boolean }
  | { kind: 'edit'; topicId: Id }
  | { kind: 'people' }
  | { kind: 'name' }
  | { kind: 'acts'; timeZone: string }
  | { kind: 'invite'; address: string; slug: string }
  | { kind: 'tables'; address: string | null; slug: string }
  | { kind: 'keys' }
  | { kind: 'signals' }
  | { kind: 'settings' }
  | { kind: 'paper' }
  | { kind: 'merge'; topicId: Id }
  | { kind: 'fresh' }
  | {
      kind: 'confirm'
      title: string
      text: string
      choices: { yes: string; command: CommandDraft }[]
      /** The key of the UI element that shows any error. `askedAt` replaces it for an error before the dialog opens. */
      place: string
      askedAt?: string
    }

export const OpenDialogContext = createContext<(dialog: DialogKind) => void>(() => undefined)

export function useDialog(): (dialog: DialogKind) => void {
  return use(OpenDialogContext)
}

export const LiveRegionHostContext = createContext<Element | null>(null)

/** Screen reader announcements go into the open dialog, as the page behind it is inert. Null if none is open. */
export function useLiveRegionHost(): Element | null {
  return use(LiveRegionHostContext)
}
