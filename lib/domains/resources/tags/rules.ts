import type { TagFields } from './view.ts'

export function hasSameFields(one: TagFields, other: TagFields): boolean {
  return (['name', 'definition', 'source', 'stage'] as const).every((field) => one[field] === other[field])
}

/** Keeps both definitions. Of the other fields, `from` only fills those that `into` lacks. */
export function mergeTagFields(from: TagFields, into: TagFields): TagFields {
  const definitions = new Set([into.definition, from.definition].filter(Boolean))
  return {
    name: into.name,
    definition: [...definitions].join('\n\n'),
    source: into.source ?? from.source,
    stage: into.stage ?? from.stage,
  }
}
