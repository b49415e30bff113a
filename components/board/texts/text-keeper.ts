import { signedOutRefusal } from '#components/board/live/auto-join.ts'
import { isMembersOnlyRefusal } from '#components/board/live/board-http-requests.ts'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import type { Refusal } from '#components/board/live/command-outbox.ts'
import { type BoardStore, viewerIdsOf } from '#components/board/live/store.ts'
import type { Author } from '#components/ui/device-texts.ts'
import type { Id } from '#domains/board/model/state'
import { newTextCommand, type TextCommand, type TextDraft } from './text-commands.ts'
import { createTextStorage, type TypedText } from './text-storage.ts'

export type TextKeeper = ReturnType<typeof createTextKeeper>

const visitor: Author = { id: '', isSignedIn: false }

const waitsForSignIn = ({ refusal }: TypedText): boolean =>
  refusal !== undefined && (refusal.code === signedOutRefusal().code || isMembersOnlyRefusal(refusal))

/**
 * Moves the viewer's texts between their fields, the outbox and Not saved. The device has the only copy, which all tabs
 * share, so each step reads it first. `onChange` gets the texts that the viewer may send.
 */
export function createTextKeeper(store: BoardStore, boardId: Id | null, onChange: (own: TypedText[]) => void) {
  const storage = createTextStorage(boardId)
  let author = visitor
  /** A member whose session ended on this page. What is typed then is most likely theirs, and no one else may get it. */
  let absentMember: Author | null = null
  /** Whose texts this page shows. After a session has ended, these stay until someone else comes. */
  let shownAuthorIds = [visitor.id]
  let lastAt = 0

  const list = (): TypedText[] => storage.list(shownAuthorIds)
  const find = (id: Id | null): TypedText | undefined => list().find(({ command }) => command.id === id)
  const unsentOfField = (field: string | null) => list().filter((text) => field && text.field === field && !text.isSent)

  /** Never the same twice, since texts are sent in this order. */
  function now(): number {
    lastAt = Math.max(Date.now(), lastAt + 1)
    return lastAt
  }

  function publish(): void {
    const texts = list()
    store.batch(() => {
      if (!hasSameJson(texts, store.get().texts)) store.setTexts(texts)
      onChange(texts.filter((text) => text.author.id === author.id))
    })
  }

  /** They get no field back: one whose answer was lost is saved already, and an edit would save it twice. */
  function holdSentTexts(): void {
    for (const text of list().filter(({ isSent }) => isSent))
      storage.put({ ...text, isSent: false, field: null, refusal: signedOutRefusal() })
  }

  /** What someone typed as a visitor or a guest stays theirs, and what their ended session held up goes on its way. */
  function adoptTexts(ids: Id[], before: Author): void {
    const hasSignedIn = author.isSignedIn && !before.isSignedIn
    shownAuthorIds = [...new Set([visitor.id, ...ids, ...(hasSignedIn ? [before.id] : [])])]

    for (const text of list()) {
      const { refusal: _refusal, ...unrefused } = text
      if (text.author.id !== author.id) storage.remove(text)
      storage.put({ ...(waitsForSignIn(text) ? { ...unrefused, isSent: true } : text), author })
    }
  }

  function followViewer(): void {
    const { viewer } = store.get()
    const ids = viewerIdsOf(store.server().me, viewer)
    if ((ids[0] ?? visitor.id) === author.id && ids.every((id) => shownAuthorIds.includes(id))) return

    const before = author
    author = ids[0] ? { id: ids[0], isSignedIn: viewer.member !== null } : visitor
    absentMember = author === visitor && before.isSignedIn ? before : null

    if (author === visitor) holdSentTexts()
    else adoptTexts(ids, before)
    publish()
  }

  return {
    /** Puts a draft, or nothing, in place of the text that a field shows. Returns the new id. */
    write(field: string, draft: TextDraft | null, shownId: Id | null): Id | null {
      // A field may have text before the board starts.
      followViewer()
      const replaced = unsentOfField(field)
      const command = draft && newTextCommand(draft, store.get().view)
      if (command) storage.put({ command, author: absentMember ?? author, field, isSent: false, at: now() })

      for (const text of replaced)
        if (text.command.id === shownId) storage.remove(text)
        else storage.put({ ...text, field: null })

      publish()
      return command?.id ?? null
    },
    /** False if a press before this one, or another tab, has sent or changed it. */
    isUnsent: (id: Id): boolean => find(id)?.isSent === false,
    /** Shows what other tabs have changed. */
    refresh: publish,
    markSent(command: TextCommand): void {
      const typed = find(command.id)
      if (typed && typed.author.id !== author.id) storage.remove(typed)

      storage.put({ command, author, field: typed?.field ?? null, isSent: true, at: now() })
      publish()
    },
    markRefused(id: Id, refusal: Refusal): void {
      const text = find(id)
      const isFieldTaken = unsentOfField(text?.field ?? null).length > 0
      if (text?.isSent) storage.put({ ...text, isSent: false, refusal, ...(isFieldTaken && { field: null }) })
      publish()
    },
    /** For a text that is saved, or discarded. */
    forget(id: Id): void {
      const text = find(id)
      if (text) storage.remove(text)
      publish()
    },
    /** For a guest who gets another id with the next page, which then adopts their texts as a visitor's. */
    handOver(guestId: Id): void {
      for (const text of storage.list([guestId])) {
        storage.remove(text)
        storage.put({ ...text, author: visitor })
      }
    },
    /** Follows the viewer and other tabs. Returns a function that stops that. */
    start(): () => void {
      followViewer()
      publish()

      const stopFollowingViewer = store.subscribe(followViewer)
      window.addEventListener('storage', publish)
      // A frozen tab misses that event.
      document.addEventListener('visibilitychange', publish)
      return () => {
        stopFollowingViewer()
        window.removeEventListener('storage', publish)
        document.removeEventListener('visibilitychange', publish)
      }
    },
  }
}
