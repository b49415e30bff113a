import { createContext, use } from 'react'
import type { Id } from '#lib/board/model/state'
import type { CommandDraft } from '../live/live-board.ts'

/** What the board's dialog shows. A `confirm` runs the order of the chosen button. */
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
      choices: { yes: string; order: CommandDraft }[]
      /** Where a refusal is shown. `askedAt`: where, if the command would be refused before asking. */
      place: string
      askedAt?: string
    }

export const OpenContext = createContext<(dialog: DialogKind) => void>(() => undefined)

/** The function that opens the board's dialog. */
export function useDialog(): (dialog: DialogKind) => void {
  return use(OpenContext)
}

export const VoiceContext = createContext<Element | null>(null)

/** The place for the live region inside the open dialog, because everything outside is inert. Null without a dialog. */
export function useVoicePlace(): Element | null {
  return use(VoiceContext)
}
