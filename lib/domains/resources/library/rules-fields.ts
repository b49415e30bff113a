import { tagLimits } from '#lib/text/schemas'
import { tagKey } from '#lib/text/tag-key'
import type { ResourceKind } from './view.ts'

// The one list of a resource's fields, each named like its column. docs/recipes.md says how to add one.

type Field<Value> = {
  /** What a new resource has if it is given nothing. */
  empty: Value
  /** The value as a form shows it. */
  toText: (value: Value) => string
  /** The value after a merge, from those of the resource that stays and the one that goes. */
  merge: (stays: Value, goes: Value) => Value
}

export const maxOtherNames = 10

/** A field that a merge fills only if it is empty. */
function single<Value extends string | number | null>(empty: Value): Field<Value> {
  return { empty, toText: (value) => String(value ?? ''), merge: (stays, goes) => stays || goes }
}

/** A list that a merge extends to at most `most` items. Items with the same key count as one. */
function list(separator: string, most: number, keyOf: (item: string) => string): Field<string[]> {
  const merge = (stays: string[], goes: string[]) => {
    const known = new Set(stays.map(keyOf))
    const added = goes.filter((word) => !known.has(keyOf(word)) && known.add(keyOf(word)))
    return [...stays, ...added.slice(0, Math.max(0, most - stays.length))]
  }
  return { empty: [], toText: (items) => items.join(separator), merge }
}

const flag: Field<boolean> = {
  empty: false,
  toText: (value) => (value ? 'on' : 'off'),
  merge: (stays, goes) => stays || goes,
}

const definitions = {
  title: single<string>(''),
  otherNames: list('\n', maxOtherNames, (name) => name.toLowerCase()),
  url: single<string | null>(null),
  kind: single<ResourceKind>('site'),
  author: single<string | null>(null),
  year: single<number | null>(null),
  /** One sentence on why it is worth it. */
  line: single<string>(''),
  tags: list(', ', tagLimits.count, tagKey),
  startHere: flag,
}

export type ResourceFieldName = keyof typeof definitions

/** What organizers can edit of a book, video, tool or the like. */
export type ResourceFields = { [Name in ResourceFieldName]: (typeof definitions)[Name]['empty'] }

export type SavedResource = ResourceFields & { id: string; slug: string; revision: number }

/** The fields to save. One that is left out keeps its value, or is empty in a new resource. */
export type ResourceChange = Pick<ResourceFields, 'title' | 'kind' | 'line'> & Partial<ResourceFields>

const fields: { [Name in ResourceFieldName]: Field<ResourceFields[Name]> } = definitions

export const resourceFieldNames = Object.keys(fields) as ResourceFieldName[]

export function mapResourceFields<Value>(
  valueFor: (name: ResourceFieldName) => Value,
): Record<ResourceFieldName, Value> {
  const entries = resourceFieldNames.map((name) => [name, valueFor(name)])
  return Object.fromEntries(entries)
}

export function withEmptyResourceFields(given: Partial<ResourceFields>): ResourceFields {
  return mapResourceFields((name) => given[name] ?? fields[name].empty) as ResourceFields
}

export function resourceFieldsAsText(resource: ResourceFields): Record<ResourceFieldName, string> {
  return mapResourceFields(<Name extends ResourceFieldName>(name: Name) => fields[name].toText(resource[name]))
}

/** Keeps the values of `stays`, and fills its gaps and lists from `goes`, whose title becomes one of the other names. */
export function mergeResourceFields(stays: ResourceFields, goes: ResourceFields): ResourceFields {
  const newNames = [goes.title, ...goes.otherNames].filter((name) => name.toLowerCase() !== stays.title.toLowerCase())
  const added: ResourceFields = { ...goes, otherNames: newNames }

  const merge = <Name extends ResourceFieldName>(name: Name) => fields[name].merge(stays[name], added[name])
  return mapResourceFields(merge) as ResourceFields
}
