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
      /**
       * `place` is the key of the UI element that shows the command's error. If the command is refused before the
       * dialog opens, the element with the key `askedAt` shows it instead.
       */
      place: string
      askedAt?: string
    }

export const OpenDialogContext = createContext<(dialog: DialogKind) => void>(() => undefined)

export function useDialog(): (dialog: DialogKind) => void {
  return use(OpenDialogContext)
}

export const LiveRegionHostContext = createContext<Element | null>(null)

/** The open dialog's element for screen reader announcements, as the page behind it is inert. Null without a dialog. */
export function useLiveRegionHost(): Element | null {
  return use(LiveRegionHostContext)
}
