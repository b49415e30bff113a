import type { Board, Id } from '#domains/board/model/state'
import { apiViewKindOf, type ViewKind } from '#domains/board/rules/policy'
import { diffViews, LISTS, type ViewPatch } from '#domains/board/view/patch'
import { type BoardView, viewBoard } from '#domains/board/view/view'
import { encodeResumableFrame } from './server-sent-events.ts'

/** A serialized patch. `about` has the ids of the items that it adds or changes. */
type Patch = { from: number; about: ReadonlySet<Id>; bytes: Uint8Array }

/** How many patches are buffered for clients that reconnect. */
const maxBufferedPatches = 256

/**
 * The stream of patches for one kind of viewer, such as moderators, shared by all those clients. The view is computed
 * once per change, and each patch is serialized once. The buffered patches have no gaps, and contain nothing that the
 * view no longer shows.
 */
export class Channel {
  readonly kind: ViewKind
  /** Whether the event is canceled. If the event is canceled or restored later, a new channel replaces this one. */
  readonly #cancelled: boolean
  #view: BoardView
  #patches: Patch[] = []
  #snapshot: Uint8Array | null = null

  constructor(kind: ViewKind, board: Board, cancelled = false) {
    this.kind = kind
    this.#cancelled = cancelled
    this.#view = viewBoard(board, kind, cancelled)
  }

  get version(): number {
    return this.#view.version
  }

  /** Updates the view to a newer board. Returns the patch as a Server-Sent Event, or null if the board is not newer. */
  advance(board: Board): Uint8Array | null {
    if (board.version <= this.version) return null

    const next = viewBoard(board, this.kind, this.#cancelled)
    const patch = diffViews(this.#view, next)
    const bytes = encodeResumableFrame('patch', patch, next.version, this.kind)

    this.#dropPatchesAbout(redactedIdsOf(this.#view, next))
    if (losesTableName(this.#view, next)) this.#patches = []
    this.#patches.push({ from: this.version, about: changedIdsOf(patch), bytes })
    if (this.#patches.length > maxBufferedPatches) this.#patches.shift()

    this.#view = next
    this.#snapshot = null
    return bytes
  }

  /** Drops patches up to the last one that touches these ids. Clients that would need them get a snapshot instead. */
  #dropPatchesAbout(ids: readonly Id[]): void {
    const last = this.#patches.findLastIndex(({ about }) => ids.some((id) => about.has(id)))
    this.#patches.splice(0, last + 1)
  }

  /** The patches from this version to the current one, or null if they are not all available. */
  since(version: number): Uint8Array[] | null {
    if (version === this.version) return []

    const first = this.#patches.findIndex((patch) => patch.from === version)
    return first < 0 ? null : this.#patches.slice(first).map((patch) => patch.bytes)
  }

  /** The whole view as a Server-Sent Event, serialized once per version. */
  snapshot(): Uint8Array {
    this.#snapshot ??= encodeResumableFrame(
      'snapshot',
      { kind: apiViewKindOf(this.kind), view: this.#view },
      this.version,
      this.kind,
    )
    return this.#snapshot
  }
}

function changedIdsOf(patch: ViewPatch): ReadonlySet<Id> {
  return new Set(
    LISTS.flatMap((list) => [...(patch[list]?.put ?? []), ...(patch[list]?.edit ?? [])].map(({ id }) => id)),
  )
}

function losesTableName({ tableNames: before = [] }: BoardView, { tableNames: after = [] }: BoardView): boolean {
  return before.some((name) => name !== '' && !after.includes(name))
}

const textFields = ['title', 'details', 'text', 'name']
/** When an item loses a field, buffered patches about it are dropped, except for these fields, which are not secret. */
const harmlessFields = ['hand', 'moderates', 'placed']

/** The ids of items that the later view hides or shows with less detail, for example without votes. */
function redactedIdsOf(before: BoardView, after: BoardView): Id[] {
  return LISTS.flatMap((list) => {
    if (before[list] === after[list]) return []

    const now = new Map<Id, object>(after[list]?.map((item) => [item.id, item]))
    return (before[list] ?? []).filter((item) => isRedacted(item, now.get(item.id))).map(({ id }) => id)
  })
}

function isRedacted(before: object, after: object | undefined): boolean {
  if (!after) return true

  const now = new Map<string, unknown>(Object.entries(after))
  return Object.entries(before).some(([key, value]) => {
    if (!now.has(key)) return !harmlessFields.includes(key)

    const other = now.get(key)
    return key === 'merged'
      ? JSON.stringify(other) !== JSON.stringify(value)
      : textFields.includes(key) && other !== value
  })
}
