import { tabStorage } from '#components/ui/browser-storage.ts'
import { type Author, listDeviceTexts, storeDeviceText } from '#components/ui/device-texts.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { CommandStorage, QueuedCommand } from './command-outbox.ts'

/** A moderator's “Next topic” must not run on some later visit, so other commands end with their tab. */
const outlastingTypes: BoardCommand['type'][] = ['vote', 'unvote', 'rate']
const outlastsTab = ({ command }: QueuedCommand): boolean => outlastingTypes.includes(command.type)

/**
 * Keeps a board's unsent commands: votes and ratings on the device, as texts are, and the others in the tab.
 * @param authors - the viewer under each of their ids. It reads for all, and writes for the first. Empty for a visitor.
 */
export function createCommandStorage(boardId: Id, authors: () => Author[]): CommandStorage {
  // Not translated: a key.
  const tabKeyOf = ({ id }: Author) => `board ${boardId} ${id}`
  // Not translated: a key.
  const namePrefix = `votes ${boardId} `
  // Ratings share a name, so that a new one replaces the one that a closed tab left.
  const nameOf = ({ command }: QueuedCommand) => namePrefix + (command.type === 'rate' ? command.type : command.id)

  /** What this page has read or written. Other entries on the device belong to other tabs. */
  let own: { authors: Author[]; items: readonly QueuedCommand[] } = { authors: [], items: [] }

  function read(author: Author): QueuedCommand[] {
    try {
      const onDevice = listDeviceTexts(author.id, namePrefix).map((json): QueuedCommand => JSON.parse(json))
      return [...onDevice, ...JSON.parse(tabStorage()?.getItem(tabKeyOf(author)) ?? '[]')]
    } catch {
      // A damaged entry must not keep the board from opening.
      return []
    }
  }

  function remove(author: Author): void {
    for (const item of own.items.filter(outlastsTab)) storeDeviceText(author, nameOf(item), '')
    tabStorage()?.removeItem(tabKeyOf(author))
  }

  function write(author: Author, items: readonly QueuedCommand[]): void {
    for (const item of items.filter(outlastsTab))
      storeDeviceText(author, nameOf(item), JSON.stringify(item), item.queuedAt)

    const others = items.filter((item) => !outlastsTab(item))
    try {
      if (others.length > 0) tabStorage()?.setItem(tabKeyOf(author), JSON.stringify(others))
    } catch {
      // With full storage, they don't survive a reload.
    }
  }

  return {
    load() {
      own = { authors: authors(), items: authors().flatMap(read) }
      return own.items.toSorted((a, b) => a.queuedAt - b.queuedAt)
    },
    save(items) {
      own.authors.forEach(remove)
      own = { authors: authors().slice(0, 1), items }
      for (const author of own.authors) write(author, items)
    },
  }
}
