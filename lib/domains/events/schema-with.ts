import { z } from 'zod'
import { id, label, optional, storableText, storableUrl, webAddress } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'
import { withLimits } from './rules-with.ts'

const picture = z
  .string()
  .regex(/^\/pictures\/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/, {
    error: tLater('Use the path of a picture on this site.'),
  })
  .describe('The path of a picture that was uploaded to this site.')

const offerId = id.describe('Set if the row was made from the offer of a talk. Send it back unchanged.')

export const withRowInput = z.strictObject({
  name: label(tField('The name'), withLimits.name),
  line: optional(label(tField('The line'), withLimits.line)),
  url: optional(webAddress),
  picture: optional(picture),
  offerId: optional(offerId),
})

/** A form has only text values, so it passes the rows as JSON. */
function parseIfJson(value: unknown): unknown {
  try {
    return typeof value === 'string' ? JSON.parse(value) : value
  } catch {
    return value
  }
}

export const withRowsInput = z.preprocess(
  parseIfJson,
  z
    .array(withRowInput, { error: tLater('Send a list of rows.') })
    .max(withLimits.rows, { error: tLater('“With” can have up to {max} rows.', { max: withLimits.rows }) }),
)

const savedRows = (url: z.ZodString) =>
  z
    .array(
      z.strictObject({
        name: storableText(600),
        line: storableText(600).optional(),
        url: url.optional(),
        picture: picture.optional(),
        offerId: offerId.optional(),
      }),
    )
    .max(withLimits.rows)

export const storedWithRows = savedRows(storableUrl)
export const withRowsAnswer = savedRows(z.string()).describe('Speakers, co-hosts and sponsors.')
