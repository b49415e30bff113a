import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { type BoardStore, type RefusedText, viewerIdsOf } from './store.ts'

export type RefusedTexts = ReturnType<typeof createRefusedTexts>

/** Empty for a command without a note, topic or takeaway. */
function typedTextOf(command: BoardCommand): string {
  if ('title' in command) return `${command.title}\n\n${command.details}`.trim()
  return 'text' in command ? command.text : ''
}

/** The same words can be meant for two topics, so a text's topic or note is part of its key. */
export function refusedTextKeyOf(command: BoardCommand): string {
  const lineId = 'lineId' in command ? command.lineId : ''
  return JSON.stringify([typedTextOf(command), 'topicId' in command ? command.topicId : lineId])
}

/** Keeps the viewer's refused texts in the store, and among their drafts in this tab unless `boardId` is null. */
export function createRefusedTexts(store: BoardStore, boardId: Id | null) {
  let authorIds: Id[] = []
  // Not translated: a key.
  const keys = () => (boardId ? authorIds.map((who) => draftKey(who, `refused ${boardId}`)) : [])
  const allBut = (command: BoardCommand) =>
    store.get().refusedTexts.filter((other) => refusedTextKeyOf(other.command) !== refusedTextKeyOf(command))

  /** Writes to the first key only. The other has what a member left here before they signed in. */
  function save(texts: RefusedText[]): void {
    for (const [at, key] of keys().entries()) storeTabDraft(key, at === 0 ? JSON.stringify(texts) : '')
    store.setRefusedTexts(texts)
  }

  function loadIfViewerChanged(): void {
    const ids = viewerIdsOf(store.server().me, store.get().viewer)
    if (ids.join() === authorIds.join()) return

    authorIds = ids
    store.setRefusedTexts(keys().flatMap((key) => JSON.parse(readTabDraft(key) ?? '[]')))
  }

  return {
    /** Returns false, and keeps nothing, if the command has no text or its author has signed out. */
    keep(command: BoardCommand, reason: string): boolean {
      const text = typedTextOf(command)
      if (!text || authorIds.length === 0) return false

      save([...allBut(command), { text, reason, command }])
      return true
    },
    discard(command: BoardCommand): void {
      const others = allBut(command)
      if (others.length < store.get().refusedTexts.length) save(others)
    },
    /** Returns a function that stops following the viewer. */
    start(): () => void {
      loadIfViewerChanged()
      return store.subscribe(loadIfViewerChanged)
    },
  }
}
