import type { BoardText, BoardTexts } from '#domains/notes/text/rules-gone-items'
import { wordsOfLine } from '#domains/notes/text/rules-passages'
import type { Tx } from '#lib/db/client'
import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import type { TakenBackEntry } from '#lib/text/taken-back-entries'
import { readTakenBackEntries, readTakenIds } from './store.ts'
import { readWithdrawnHashes } from './store-withdrawn-hashes.ts'

// What an event's board shows, and what was hidden, withdrawn or rewritten on it.

export type ItemRow = BoardText & {
  id: string
  isHidden?: boolean
  isLine?: boolean
  action?: { ownerId: string | null; authorId: string }
}

/** The texts of all topics and lines. The notes below a hidden topic stay, and those below a removed one go with it. */
export async function readItemRows(tx: Tx, boardId: string): Promise<ItemRow[]> {
  const topics = await tx.topic.findMany({ where: { boardId }, orderBy: { position: 'asc' } })
  const lines = await tx.line.findMany({ where: { boardId }, orderBy: { position: 'asc' } })
  const removedTopics = new Set(topics.filter(({ status }) => status === 'removed').map(({ id }) => id))

  return [
    ...topics.flatMap(({ id, title, details, hidden }) =>
      splitIntoTexts(`${title}\n${details}`).map((text) => ({
        id,
        text,
        isHidden: hidden,
        isGone: hidden || removedTopics.has(id),
      })),
    ),
    ...lines.map(({ id, kind, text, topicId, hidden, removed, ownerId, authorId }) => ({
      ...{ id, text, isHidden: hidden, isLine: true },
      ...(kind === 'action' && { action: { ownerId, authorId } }),
      isGone: hidden || removed || removedTopics.has(topicId ?? ''),
    })),
  ]
}

/** A line's text, or a topic's title and each line of its details, which are Markdown. */
function splitIntoTexts(whole: string): string[] {
  const [first = '', ...details] = whole.split('\n')
  return [first, ...details.map(wordsOfLine).filter(Boolean)]
}

/**
 * What the notes know of their board. `withdrawn` has the words that it has handed over since they last followed it. A line
 * that changed twice meanwhile has both wordings there, and the notes can only have taken the first.
 */
export type BoardState = {
  stored: ItemRow[]
  withdrawn: (ItemRow & { isFirst: boolean })[]
  entries: TakenBackEntry[]
  takenIds: ReadonlySet<string>
}

export async function readBoardState(tx: Tx, eventId: string): Promise<BoardState> {
  const stored = await readItemRows(tx, eventId)
  const entries = await readTakenBackEntries(tx, eventId)
  const withdrawn = entries.flatMap(({ id, text }, at) => {
    const isFirst = entries.findIndex((other) => other.id === id) === at
    return id ? splitIntoTexts(text).map((one) => ({ id, text: one, isGone: true, isFirst })) : []
  })
  return { stored, withdrawn, entries, takenIds: await readTakenIds(tx, eventId) }
}

/**
 * The items that the notes took. Only those count when lines leave. Otherwise a guest could delete any line by writing its
 * words and taking them back, or keep one from leaving by writing them too.
 */
export function takenItemsOf({ stored, withdrawn, takenIds }: BoardState): BoardText[] {
  const taken = withdrawn.filter(({ id, isFirst }) => isFirst && takenIds.has(id))
  const rewritten = stored.filter(({ id, isLine }) => isLine && taken.some((old) => old.id === id))

  return [
    ...taken.map((old) => {
      const newText = rewritten.find(({ id, isGone }) => id === old.id && !isGone)?.text
      return newText ? { ...old, newText } : old
    }),
    ...stored.filter((item) => !rewritten.includes(item) && takenIds.has(item.id)),
  ]
}

/** Also knows the wordings that have left the notes, or were never in them, since an editor can still bring them in. */
export async function readShownAndGoneTexts(tx: Tx, eventId: string): Promise<BoardTexts> {
  const state = await readBoardState(tx, eventId)
  const { stored, withdrawn, entries } = state

  const gone = [...stored.filter(({ isGone }) => isGone), ...withdrawn, ...entries]
  const keys = new Set(gone.map(({ text }) => wholeItemKeyOf(text)))
  const shownIds = new Set(stored.filter(({ isGone }) => !isGone).map(({ id }) => id))
  const hashes = await readWithdrawnHashes(tx, eventId)

  const untaken = stored.filter(({ id, isGone }) => !isGone && !state.takenIds.has(id))
  const isGoneWording = (key: string) => keys.has(key) || hashes.idsOf(key).some((id) => !id || !shownIds.has(id))
  return { items: [...takenItemsOf(state), ...untaken], isGoneWording }
}
