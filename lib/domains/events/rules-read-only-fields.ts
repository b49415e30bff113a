import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'

// A program may send back all that it has read. A change to a read-only field would do nothing, so it is refused.

type Fields = Record<string, unknown> & { revision?: number | undefined }

/** These change within a series' `dates` without an edit, such as with an RSVP. */
const changingByThemselves = ['going', 'begun', 'unannounced', 'invitesAt', 'overAt']

/** @param saved - what `GET` returns now */
export function checkReadOnlyFields(names: readonly string[], sent: Fields, saved: Fields): Result<null> {
  // The edit itself is refused as stale, which says better why the fields differ.
  if (sent.revision !== undefined && sent.revision !== saved.revision) return ok(null)

  const changed = names.find((name) => sent[name] !== undefined && comparable(sent[name]) !== comparable(saved[name]))
  return changed ? wrongField(changed, t('An edit can’t change this field. Read it again, or leave it out.')) : ok(null)
}

/** JSON with the keys in order, since a program may have reordered them. */
function comparable(value: unknown): string {
  return JSON.stringify(value ?? null, (_key, part) => {
    if (typeof part !== 'object' || part === null || Array.isArray(part)) return part

    const keys = Object.keys(part).filter((key) => !changingByThemselves.includes(key))
    return Object.fromEntries(keys.sort().map((key) => [key, part[key]]))
  })
}
