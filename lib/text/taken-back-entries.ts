// The form of `Notes.takenBack`, which the board writes and the notes read.

/** `id` is that of the line or topic. An entry has it until the notes have followed the board. */
export type TakenBackEntry = { id: string | undefined; text: string }

export function parseTakenBackEntry(entry: string): TakenBackEntry {
  const id = /^([0-9a-f-]{36})\n/.exec(entry)?.[1]
  return { id, text: id ? entry.slice(id.length + 1) : entry }
}

export const takenBackEntryOf = (id: string, text: string): string => `${id}\n${text}`
