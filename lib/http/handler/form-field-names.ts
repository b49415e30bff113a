import { z } from 'zod'

/** The field names in a form's schema, across all members of a union. */
export function fieldNames(schema: unknown): Set<string> {
  if (schema instanceof z.ZodObject) return new Set(Object.keys(schema.shape))
  if (schema instanceof z.ZodUnion) return new Set(schema.options.flatMap((option) => [...fieldNames(option)]))
  if (schema instanceof z.ZodPipe) return new Set([...fieldNames(schema.def.in), ...fieldNames(schema.def.out)])
  return new Set()
}
