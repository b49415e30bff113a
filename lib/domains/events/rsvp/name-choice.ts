import { agreedToBeNamed, rememberedNameApplies, setAgreedToBeNamed } from '#domains/events/store-guest-names'
import type { NameChoice } from '#domains/events/view'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { ok, type Result, signInFirst } from '#lib/result'

// “Show my name”: asked with each seat, and remembered for those who want that.

/** What a form sent. A missing field changes nothing. `wasNamed` means that “Show my name” started checked. */
export type NameChoiceInput = Partial<Record<'named' | 'wasNamed' | 'alwaysNamed', boolean | undefined>>

type Seat = { eventId: string; personId: string }

/** How the checkboxes start for this person. `personId` is null for someone whom the site doesn't know yet. */
export async function readNameChoice(tx: Tx, eventId: string, personId: string | null): Promise<NameChoice> {
  // The remembered choice also checks the box for someone with no RSVP, or a canceled one.
  const [choice] = await tx.$queryRaw<NameChoice[]>`
    ${prepared} SELECT (${agreedToBeNamed} OR ${rememberedNameApplies}) IS TRUE AS "named",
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

/** What the guest really chose in a form. */
export function nameChangesOf({ named, wasNamed, alwaysNamed }: NameChoiceInput): Omit<NameChoiceInput, 'wasNamed'> {
  // A box that was left checked is no new consent, so the Chatham House Rule still hides a name that is only remembered.
  const isLeftChecked = named && wasNamed && alwaysNamed !== false
  // The second box may still be checked after the first was unchecked.
  const isContradictory = alwaysNamed && named === false

  return { named: isLeftChecked ? undefined : named, alwaysNamed: isContradictory ? undefined : alwaysNamed }
}

/** The caller must lock the person, and check that the sender may choose for them. */
export async function saveNameChoice(tx: Tx, seat: Seat, input: NameChoiceInput): Promise<void> {
  const { named, alwaysNamed } = nameChangesOf(input)

  if (named !== undefined) await setAgreedToBeNamed(tx, seat, named)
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
