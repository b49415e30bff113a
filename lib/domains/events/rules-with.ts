// The "With" rows of an event or series list its speakers, co-hosts and sponsors.

export type WithRow = {
  name: string
  line?: string | undefined
  url?: string | undefined
  /** The path of a stored picture. */
  picture?: string | undefined
  /** The id of the talk offer that this row was created from, if any. */
  offerId?: string | undefined
}

export const withLimits = { rows: 6, name: 120, line: 160 }

/** The numbers of the rows in the form. */
export const withRowNumbers = Array.from({ length: withLimits.rows }, (_, at) => at + 1)

/** The rows of a stored event or series. The cast is needed because Prisma doesn't know the type of a JSON column. */
export const withRowsOf = (saved: { with?: unknown }): WithRow[] => (saved.with ?? []) as WithRow[]

/** Serializes the rows with a fixed key order, so that equal rows give equal text: PostgreSQL reorders JSON keys. */
export const serializeWithRows = (saved: { with?: unknown }): string =>
  JSON.stringify(withRowsOf(saved), ['name', 'line', 'url', 'picture', 'offerId'])

/** Converts the result of `serializeWithRows` to the values of the form's fields. Unused rows are blank. */
export function withRowsToFormValues(serialized = '[]'): Record<string, string> {
  const rows: WithRow[] = JSON.parse(serialized)
  return Object.fromEntries(
    withRowNumbers.flatMap((slot) => {
      const { name = '', line = '', url = '', picture = '', offerId = '' } = rows[slot - 1] ?? {}
      const pictureId = picture.split('/').at(-1) ?? ''
      const values = { name, nameWas: name, line, url, pictureId, pictureRemoved: '', offerId, removed: '' }
      return Object.entries(values).map(([part, value]) => [`with${slot}-${part}`, value])
    }),
  )
}
