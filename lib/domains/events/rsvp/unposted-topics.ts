import { differsFromAccountName } from '#domains/events/rules'
import { getSite } from '#domains/site/queries'
import { type Actor, isSignedInAs } from '#lib/auth/actor'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, type Tx } from '#lib/db/client'
import type { Rsvp, RsvpRequest } from '#lib/db/generated/client'
import { browserKeyOf } from './code.ts'

// An unposted topic came with an RSVP, but isn't on the board and waits for no approval. The RSVP's page shows it in a field,
// until its author posts or drops it.

type RsvpOfEmail = Rsvp & { email: string }

export async function keepUnpostedTopic(tx: Tx, requestId: string, title: string): Promise<void> {
  await tx.rsvpRequest.update({
    where: { id: requestId },
    data: { unpostedTopic: await withoutSecretLinks(tx, title) },
  })
}

/**
 * Keeps the topics of earlier forms with the same address and name, whose emails will now go unused. Anyone could have
 * sent those, so they aren't posted. In the same browser, the later form replaces the earlier.
 */
export async function keepTopicsOfEarlierForms(
  tx: Tx,
  eventId: string,
  confirmed: readonly RsvpRequest[],
): Promise<void> {
  const emails = confirmed.map(({ email }) => email)
  const where = { eventId, email: { in: emails }, confirmedAt: null, topic: { not: null } }

  for (const form of await tx.rsvpRequest.findMany({ where })) {
    const later = confirmed.find(({ email, createdAt }) => email === form.email && createdAt >= form.createdAt)
    const isReplaced = form.browser !== null && form.browser === later?.browser
    if (form.topic && later && !isReplaced && !differsFromAccountName(later, form.name))
      await keepUnpostedTopic(tx, form.id, form.topic)
  }
}

export async function forgetUnpostedTopic(tx: Tx, rsvp: RsvpOfEmail, title: string): Promise<void> {
  const { id, eventId, email } = rsvp
  await tx.rsvpRequest.updateMany({ where: { email, eventId, unpostedTopic: title }, data: { unpostedTopic: null } })

  if (!rsvp.awaitsApproval && rsvp.heldTopics.includes(title))
    await tx.$executeRaw`UPDATE "Rsvp" SET "heldTopics" = array_remove("heldTopics", ${title}) WHERE "id" = ${id}::uuid`
}

/** A title is null if this reader of the link must not see it. */
export type KeptTopics = { heldTopics: (string | null)[]; unpostedTopics: (string | null)[] }

/** If the board will hide who proposed a topic, only its signed-in author sees the title, and the browser that sent it. */
export async function getKeptTopics(
  actor: Actor,
  rsvp: RsvpOfEmail | null,
  event: { id: string; chathamHouse: boolean },
  browserHash: string | null,
): Promise<KeptTopics> {
  if (!rsvp) return { heldTopics: [], unpostedTopics: [] }

  const where = { email: rsvp.email, eventId: event.id, unpostedTopic: { not: null } }
  const requests = await db().rsvpRequest.findMany({ where, orderBy: { createdAt: 'asc' } })
  const hasTopics = requests.length > 0 || rsvp.heldTopics.length > 0
  const showsAll = !hasTopics || isSignedInAs(actor, rsvp.personId) || !(await hidesAuthors(event))

  const browser = browserHash && browserKeyOf(browserHash)
  const held = rsvp.heldTopics.map((title) => (showsAll ? title : null))
  const unposted = requests.map((one) => (showsAll || (browser && one.browser === browser) ? one.unpostedTopic : null))

  // After the approval, a topic is still held only if the board has refused it.
  if (!rsvp.awaitsApproval) return { heldTopics: [], unpostedTopics: [...new Set([...held, ...unposted])] }
  return { heldTopics: held, unpostedTopics: [...new Set(unposted)] }
}

async function hidesAuthors(event: { id: string; chathamHouse: boolean }): Promise<boolean> {
  const settings = (await db().board.findUnique({ where: { id: event.id } })) ?? (await getSite()).board
  return event.chathamHouse || settings.authorsHidden || settings.topicsHidden
}
