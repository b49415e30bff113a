import type { Id } from '#domains/board/model/state'
import type { ActView } from './moderator-log.ts'
import type { BoardView, LineView, PersonView, TableView, TakeawayView, TopicView } from './view.ts'

type Lists = {
  topics: TopicView
  lines: LineView
  people: PersonView
  acts: ActView
  removed: PersonView
  tables: TableView
  closing: TakeawayView
}
/** The lists in a view, which are patched item by item. */
export const LISTS = ['topics', 'lines', 'people', 'acts', 'removed', 'closing', 'tables'] as const

/**
 * The changes to a list: `put` adds or replaces whole items, `edit` changes some fields, `gone` removes items. `order`
 * lists all ids, but only if applying the other changes would give a different order.
 */
type ListPatch<T extends { id: Id }> = {
  put?: T[]
  edit?: (Partial<T> & { id: Id })[]
  gone?: Id[]
  order?: Id[]
}

/** The changes from one version of a view to another. `set` has the new values of changed fields other than lists. */
export type ViewPatch = {
  from: number
  to: number
  set?: Partial<Omit<BoardView, keyof Lists | 'version'>>
} & { [L in keyof Lists]?: ListPatch<Lists[L]> }

/** The patch between two views of the same kind: `applyPatch(before, diffViews(before, after))` equals `after`. */
export function diffViews(before: BoardView, after: BoardView): ViewPatch {
  const patch: ViewPatch = { from: before.version, to: after.version }
  const set = changedFields(viewWithoutListFields(before), viewWithoutListFields(after))
  if (set) patch.set = set
  const topics = diffList(before.topics, after.topics)
  const lines = diffList(before.lines, after.lines)
  const people = diffList(before.people, after.people)
  const acts = diffList(before.acts, after.acts)
  const removed = diffList(before.removed, after.removed)
  const closing = diffList(before.closing ?? [], after.closing ?? [])
  const tables = diffList(before.tables ?? [], after.tables ?? [])
  return {
    ...patch,
    ...(topics && { topics }),
    ...(lines && { lines }),
    ...(people && { people }),
    ...(acts && { acts }),
    ...(removed && { removed }),
    ...(closing && { closing }),
    ...(tables && { tables }),
  }
}

/** Skips a patch that the view already has. Returns `gap` if earlier patches are missing: fetch the view again. */
export function applyPatch(view: BoardView, patch: ViewPatch): BoardView | 'gap' {
  if (patch.to <= view.version) return view
  if (patch.from !== view.version) return 'gap'
  const { tables: before = [], tableNames = [], ...rest } = { ...view, ...patch.set }
  const tables = applyListPatch(before, patch.tables)
  return {
    ...(patch.closing ? withClosingRound(rest, applyListPatch(view.closing ?? [], patch.closing)) : rest),
    version: patch.to,
    topics: applyListPatch(view.topics, patch.topics),
    lines: applyListPatch(view.lines, patch.lines),
    people: applyListPatch(view.people, patch.people),
    acts: applyListPatch(view.acts, patch.acts),
    removed: applyListPatch(view.removed, patch.removed),
    ...(tableNames.length > 0 && { tableNames }),
    ...(tables.length > 0 && { tables }),
  }
}

export function withClosingRound({ closing: _before, ...view }: BoardView, closing: TakeawayView[]): BoardView {
  return closing.length > 0 ? { ...view, closing } : view
}

function viewWithoutListFields(view: BoardView) {
  const {
    version: _version,
    topics: _t,
    lines: _l,
    people: _p,
    acts: _a,
    removed: _r,
    closing: _c,
    tables: _b,
    ...rest
  } = view
  // A patch can't remove a field, so it sends an empty list when Start over has cleared the names.
  return { tableNames: [], ...rest }
}

function diffList<T extends { id: Id }>(before: readonly T[], after: readonly T[]): ListPatch<T> | null {
  if (before === after) return null
  const known = new Map(before.map((item) => [item.id, item]))
  const remainingIds = new Set(after.map((item) => item.id))
  const put: T[] = []
  const edit: ListPatch<T>['edit'] = []
  for (const item of after) {
    const old = known.get(item.id)
    if (!old || Object.keys(old).some((key) => !(key in item))) put.push(item)
    else {
      const fields = changedFields(old, item)
      if (fields) edit.push({ ...fields, id: item.id })
    }
  }
  const gone = before.filter((item) => !remainingIds.has(item.id)).map((item) => item.id)
  const patch: ListPatch<T> = {}
  if (put.length > 0) patch.put = put
  if (edit.length > 0) patch.edit = edit
  if (gone.length > 0) patch.gone = gone
  const reached = applyListPatch(before, patch)
  if (after.some((item, index) => reached[index]?.id !== item.id)) patch.order = after.map((item) => item.id)
  return Object.keys(patch).length > 0 ? patch : null
}

function applyListPatch<T extends { id: Id }>(list: readonly T[], patch: ListPatch<T> | undefined): T[] {
  if (!patch) return list as T[]
  const items = new Map(list.map((item) => [item.id, item]))
  for (const id of patch.gone ?? []) items.delete(id)
  for (const item of patch.put ?? []) items.set(item.id, item)
  for (const fields of patch.edit ?? []) {
    const item = items.get(fields.id)
    if (item) items.set(fields.id, { ...item, ...fields })
  }
  if (!patch.order) return [...items.values()]
  return patch.order.flatMap((id) => items.get(id) ?? [])
}

function changedFields<T extends object>(before: T, after: T): Partial<T> | null {
  const changes: Partial<T> = {}
  for (const key of Object.keys(after) as (keyof T)[])
    if (!isSameValue(before[key], after[key])) changes[key] = after[key]
  return Object.keys(changes).length > 0 ? changes : null
}

function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true
  const bothObjects = typeof a === 'object' && typeof b === 'object'
  return bothObjects && JSON.stringify(a) === JSON.stringify(b)
}
