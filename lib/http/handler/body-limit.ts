import { z } from 'zod'
import { t } from '#lib/translation/t'

const kilobyte = 1024
const megabyte = 1024 * kilobyte

/** The room in every body for the names of fields, and for values without a length, such as ids and dates. */
export const defaultBodyLimit = 64 * kilobyte

/** The largest body of a server action without a file. Under /api, only organizers may send more. */
export const largestTextBody = megabyte

/** The largest body under /api. It fits a picture of 25 MB, which base64 makes a third larger. */
export const largestBody = 36 * megabyte

/** A character can take two `\uXXXX` in JSON, or four `%XX` in a form. */
const maxBytesPerCharacter = 12

const limits = new WeakMap<z.ZodType, number>()

/** The size limit of a body in bytes: enough for every field of its schema at its limit, in any script. */
export function bodyLimitOf(schema: z.ZodType): number {
  const known = limits.get(schema)
  if (known) return known

  const characters = maxCharactersOf(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }))
  const limit = Math.min(defaultBodyLimit + characters * maxBytesPerCharacter, largestBody)

  limits.set(schema, limit)
  return limit
}

function maxCharactersOf(schema: z.core.JSONSchema._JSONSchema): number {
  if (typeof schema === 'boolean') return 0
  if (schema.contentEncoding) return largestBody

  const alternatives = schema.anyOf ?? schema.oneOf
  if (alternatives) return Math.max(...alternatives.map(maxCharactersOf))

  const parts = [...Object.values(schema.properties ?? {}), schema.items ?? []].flat()
  const ofParts = parts.reduce((sum, part) => sum + maxCharactersOf(part), 0)
  return schema.maxLength ?? ofParts * (schema.maxItems ?? 1)
}

export function bodyTooLargeMessage(limit: number): string {
  if (limit === largestBody)
    return t('That file is too large. A request can have up to 36 MB, enough for a 25 MB picture or a 20 MB import.')

  return t('That’s too much to send at once. The limit is {size, number} KB. Make it shorter and try again.', {
    size: Math.floor(limit / kilobyte),
  })
}
