import type { z } from 'zod'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Validates data with a schema. Errors are listed by field, with the schema's messages. */
export function parse<S extends z.ZodType>(schema: S, data: unknown): Result<z.output<S>> {
  const parsed = schema.safeParse(data)
  if (parsed.success) return ok(parsed.data)
  const fields: Record<string, string[]> = {}
  for (const issue of parsed.error.issues) {
    const name = issue.path.join('.') || 'body'
    fields[name] = [...(fields[name] ?? []), issue.message]
  }
  return fail('invalid', 'invalid', t('Check the marked fields.'), { fields })
}
