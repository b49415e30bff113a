// The form of `Notes.takenBack`, which the board writes and the notes read.

/** Only the old words of a rewritten line have a `lineId`. */
export type TakenBackEntry = { lineId: string | undefined; text: string }

export function parseTakenBackEntry(entry: string): TakenBackEntry {
  const lineId = /^([0-9a-f-]{36})\n/.exec(entry)?.[1]
  return { lineId, text: lineId ? entry.slice(lineId.length + 1) : entry }
}

export const rewrittenLineEntryOf = (lineId: string, oldText: string): string => `${lineId}\n${oldText}`
