import { type Author, listDeviceTexts, storeDeviceText } from '#components/ui/device-texts.ts'
import type { Id } from '#domains/board/model/state'
import type { TextCommand } from './text-commands.ts'

/** A text that the server doesn't have yet. */
export type TypedText = {
  /** Each wording has its own id. So however many tabs send it, the server saves it once. */
  command: TextCommand
  author: Author
  /** The field that it was typed in. Null once another text has taken that. */
  field: string | null
  /** Whether it is in the outbox. */
  isSent: boolean
  /** When it was last typed or sent. */
  at: number
  refusal?: { code: string; message: string }
}

/** Keeps a board's texts on the device. Those that it can't take, or all if `boardId` is null, last as long as the page. */
export function createTextStorage(boardId: Id | null) {
  const inMemory = new Map<Id, TypedText>()
  // Not translated: a key.
  const namePrefix = `board ${boardId} `

  function remove({ author, command }: TypedText): void {
    inMemory.delete(command.id)
    storeDeviceText(author, namePrefix + command.id, '')
  }

  return {
    remove,
    put(text: TypedText): void {
      const { author, command, at } = text
      if (boardId && storeDeviceText(author, namePrefix + command.id, JSON.stringify(text), at)) {
        inMemory.delete(command.id)
        return
      }

      remove(text)
      inMemory.set(command.id, text)
    },
    /** Oldest first. It reads the device each time, since other tabs write there too. */
    list(authorIds: readonly string[]): TypedText[] {
      const stored = authorIds
        .flatMap((id) => listDeviceTexts(id, namePrefix))
        .map((json): TypedText => JSON.parse(json))
      const unstored = [...inMemory.values()].filter(({ author }) => authorIds.includes(author.id))
      return [...stored, ...unstored].toSorted((a, b) => a.at - b.at)
    },
  }
}
