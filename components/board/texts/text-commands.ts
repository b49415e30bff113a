import { normalizeNoteInput } from '#components/board/parts/labels-and-formatting.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import { lastStartOverIdOf } from '#domains/board/rules/start-over'
import type { BoardView } from '#domains/board/view/view'
import { newId } from '#lib/ids'

const textCommandTypes = [
  'propose',
  'edit-topic',
  'add-line',
  'edit-line',
  'set-takeaway',
  'add-topic-takeaway',
] as const

/** A command that carries a topic, a note or a takeaway. */
export type TextCommand = Extract<BoardCommand, { type: (typeof textCommandTypes)[number] }>

type WithoutId<C> = C extends unknown ? Omit<C, 'id'> : never

/** What a field holds, as the command that would save it. */
export type TextDraft = WithoutId<TextCommand>

export function isTextCommand(command: BoardCommand): command is TextCommand {
  return textCommandTypes.some((type) => type === command.type)
}

export function wordsOf(draft: TextDraft): string {
  return ('text' in draft ? draft.text : `${draft.title ?? ''}\n\n${draft.details ?? ''}`).trim()
}

/** A note's or takeaway's text as it was typed. */
export function sentenceOf(draft: TextDraft | null | undefined): string | undefined {
  return draft && 'text' in draft ? draft.text : undefined
}

/** Gives a draft its id. Notes and takeaways also name the last Start over, so that the next one leaves them behind. */
export function newTextCommand(draft: TextDraft, view: BoardView): TextCommand {
  if (draft.type === 'propose' || draft.type === 'edit-topic' || draft.type === 'edit-line')
    return { ...draft, id: newId() }

  return { ...draft, id: newId(), startOverId: lastStartOverIdOf(view.acts) }
}

/** What to send for a text as it was typed. */
export function commandToSend(typed: TextCommand): TextCommand {
  switch (typed.type) {
    case 'propose':
    case 'edit-topic':
      return { ...typed, title: typed.title?.trim().replaceAll('\n', ' ') ?? '', details: typed.details?.trim() ?? '' }
    case 'set-takeaway':
    case 'add-topic-takeaway':
      return { ...typed, text: typed.text.trim() }
    case 'add-line':
    case 'edit-line':
      return { ...typed, ...normalizeNoteInput(typed.kind, typed.text) }
  }
}
