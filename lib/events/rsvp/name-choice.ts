import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { agreedToBeNamed, rememberedNameApplies, setAgreedToBeNamed } from '#lib/events/store-guest-names'
import type { NameChoice } from '#lib/events/view'
import { ok, type Result, signInFirst } from '#lib/result'

// “Show my name”: asked with each seat, and remembered for those who want that.

/** What a form sent. A missing field changes nothing. */
export type NameChoiceInput = { named?: boolean | undefined; alwaysNamed?: boolean | undefined }

type Seat = { eventId: string; personId: string }

/** How the checkboxes start for this person. `personId` is null for someone whom the site doesn't know yet. */
export async function readNameChoice(tx: Tx, eventId: string, personId: string | null): Promise<NameChoice> {
  const [choice] = await tx.$queryRaw<NameChoice[]>`
    ${prepared} SELECT (p."id" IN ${agreedToBeNamed(eventId)} OR r."unnamed" IS NOT TRUE AND ${rememberedNameApplies}) IS TRUE AS "named",
           CASE WHEN NOT e."chathamHouse" THEN p."alwaysNamed" IS TRUE END AS "alwaysNamed"
      FROM "Event" e LEFT JOIN "Person" p ON p."id" = ${personId}::uuid
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = p."id"
     WHERE e."id" = ${eventId}::uuid`
  return choice ?? { named: false, alwaysNamed: null }
}

/** Null for a visitor. */
export async function getOwnNameChoice(actor: Actor, eventId: string): Promise<NameChoice | null> {
  return actor.kind === 'member' ? readNameChoice(db(), eventId, actor.id) : null
}

/** The caller must lock the person, and check that the sender may choose for them. */
export async function saveNameChoice(tx: Tx, seat: Seat, { named, alwaysNamed }: NameChoiceInput): Promise<void> {
  // A box that was checked from memory is no new consent, so the Chatham House Rule can still hide that name later.
  const isFromMemory =
    named && alwaysNamed !== false && (await readNameChoice(tx, seat.eventId, seat.personId)).alwaysNamed

  if (isFromMemory) await tx.rsvp.updateMany({ where: seat, data: { unnamed: false } })
  else if (named !== undefined) await setAgreedToBeNamed(tx, seat, named)

  if (alwaysNamed !== undefined) await saveAlwaysNamed(tx, seat.personId, alwaysNamed)
}

export async function getIsAlwaysNamed(actor: Actor): Promise<boolean> {
  return actor.kind === 'member' && (await db().person.count({ where: { id: actor.id, alwaysNamed: true } })) > 0
}

export async function setOwnAlwaysNamed(actor: Actor, alwaysNamed: boolean): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  await saveAlwaysNamed(db(), actor.id, alwaysNamed)
  return ok(null)
}

async function saveAlwaysNamed(tx: Tx, id: string, alwaysNamed: boolean): Promise<void> {
  await tx.person.updateMany({ where: { id, alwaysNamed: !alwaysNamed }, data: { alwaysNamed } })
}
