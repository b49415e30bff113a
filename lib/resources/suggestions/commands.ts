import type { Actor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { isId } from '#lib/ids'
import { lockPerson } from '#lib/people/store'
import { libraryEditRefusal } from '#lib/resources/commands-entries'
import { addResource, claimResourceUrl, resourceRow } from '#lib/resources/commands-resources'
import { mayEditLibrary } from '#lib/resources/policy'
import type { SuggestionInput } from '#lib/resources/schema'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import * as store from './store.ts'

/** The most pending suggestions that one member can have. */
export const maxPendingSuggestions = 20

/** Suggests a resource. Only organizers and the member see it until it is approved. Repeating it changes nothing. */
export async function suggestResource(actor: Actor, input: SuggestionInput): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    if (!(await lockPerson(tx, actor.id))) return signInFirst()
    const claimed = await claimResourceUrl(tx, input.url)
    if (!claimed.ok || (await store.findSuggestionByUrl(tx, input.url))) return claimed
    if ((await store.countSuggestions(tx, { personId: actor.id })) >= maxPendingSuggestions) {
      const message = `You have ${maxPendingSuggestions} suggestions waiting. Try again once an organizer has looked at them.`
      return fail('conflict', 'too-many-suggestions', message)
    }
    await store.addSuggestion(tx, actor.id, { ...resourceRow(input), url: input.url })
    return ok(null)
  })
}

/** Adds a suggestion to the library unchanged. The resource doesn't record who suggested it. */
export async function approveSuggestion(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const [suggestion] = isId(id) ? await store.listSuggestions(db(), { id }, 1) : []
  if (!suggestion) return fail('not-found', 'no-such-suggestion', 'Someone already decided on that suggestion.')
  const { title, url, kind, author, year, line, tags } = suggestion
  const fields = { title, url, kind, line, tags, author: author ?? undefined, year: year ?? undefined }
  const added = await addResource(actor, fields)
  // An import or edit has added the same URL in the meantime, so the suggestion is no longer needed.
  if (!added.ok) await store.deleteSuggestionsByUrl(db(), url)
  return ok(null)
}
