import { serializeWithRows, type WithRow, withSlots } from '#lib/events/with/rules'
import { withRowInput } from '#lib/events/with/schema'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'

/** Validates and serializes the form's "With" rows. Blank and removed rows are left out. */
export function withRowsFromForm(values: Readonly<Record<string, string>>): Result<string> {
  const rows: WithRow[] = []
  const fields: Record<string, string[]> = {}
  for (const slot of withSlots) {
    const typed = (part: string) => values[`with${slot}-${part}`]?.trim() ?? ''
    const hasPicture = typed('pictureId') && typed('pictureRemoved') !== 'on'
    const picture = hasPicture ? paths.storedPicture(typed('pictureId')) : ''
    const row = { name: typed('name'), line: typed('line'), url: typed('url'), picture }
    if (typed('removed') === 'on' || !Object.values(row).some(Boolean)) continue
    // Deleting a speaker's account removes the rows with their `offerId`, so clear that id if the row now names someone
    // else. A name that was only extended or shortened ("Sam" to "Dr. Sam") counts as the same person.
    const isSamePerson = row.name.includes(typed('nameWas')) || typed('nameWas').includes(row.name)
    const parsed = withRowInput.safeParse({ ...row, offerId: isSamePerson ? typed('offerId') : '' })
    if (parsed.success) rows.push(parsed.data)
    else for (const { path, message } of parsed.error.issues) fields[`with${slot}-${path.join()}`] ??= [message]
  }
  return Object.keys(fields).length > 0
    ? fail('invalid', 'invalid', 'Check the marked fields.', { fields })
    : ok(serializeWithRows({ with: rows }))
}
