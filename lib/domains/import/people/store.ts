import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { PersonEntry, SkipReason } from './rules.ts'

/** Locks the accounts with these email addresses until commit. */
export async function lockPeople(tx: Tx, emails: string[]): Promise<void> {
  await tx.$executeRaw`SELECT 1 FROM "Person" WHERE "email" IN (SELECT unnest(${emails}::text[])) ORDER BY "id" FOR NO KEY UPDATE`
}

/** Finds the email addresses whose owner deleted their account or changed address. `hash` is in hex. */
export function findDeletedOrChangedAddresses(
  tx: Tx,
  emails: string[],
): Promise<{ email: string; hash: string; retiredAt: Date }[]> {
  // Deleted addresses are stored as keyed hashes. Try every hash key: this site's, and that of each imported export.
  return tx.$queryRaw`
    SELECT a."email", encode(r."hash", 'hex') AS "hash", r."retiredAt"
      FROM (SELECT DISTINCT "key" FROM "RetiredEmail") k, unnest(${emails}::text[]) a("email"),
           LATERAL (SELECT * FROM "RetiredEmail" WHERE "hash" = keyed_email_hash(k."key", a."email") LIMIT 1) r`
}

/**
 * Maps each address that must not be imported to the reason. With `asks`, the import emails people to ask them to
 * confirm, so those who were asked before are skipped too.
 */
export async function readSkipReasons(
  tx: Tx,
  emails: string[],
  eventId: string | null,
  asks: boolean,
): Promise<Map<string, SkipReason>> {
  const asked = eventId
    ? Prisma.sql`SELECT "email" FROM "RsvpRequest" WHERE "eventId" = ${eventId}::uuid`
    : Prisma.sql`SELECT "email" FROM "SubscriptionRequest" WHERE "importedFrom" IS NOT NULL`
  // Use subqueries by unique key, not joins: after a large import, stale statistics could make a join quadratic.
  const rows = await tx.$queryRaw<{ email: string; standing: SkipReason | null }[]>`
    SELECT a."email", coalesce(
      CASE WHEN is_blocked(a."email") THEN 'blocked' END,
      (SELECT 'bounced' FROM "SuppressedAddress" WHERE "email" = a."email"),
      (SELECT 'bounced' FROM "Subscription" WHERE "email" = a."email" AND "undeliverable"),
      CASE WHEN has_unsubscribed(a."email") THEN 'unsubscribed' END,
      (SELECT 'subscribed' FROM "Subscription" WHERE "email" = a."email" AND ${eventId === null})) AS "standing"
    FROM unnest(${emails}::text[]) a("email")`
  const others = await tx.$queryRaw<typeof rows>`
    SELECT "email", 'asked' AS "standing" FROM (${asked}) q WHERE ${asks}`
  const guests = await tx.$queryRaw<typeof rows>`
    SELECT (SELECT "email" FROM "Person" WHERE "id" = r."personId") AS "email",
           CASE r."status" WHEN 'cancelled' THEN 'cancelled' ELSE 'guest' END AS "standing"
      FROM "Rsvp" r WHERE r."eventId" = ${eventId}::uuid`
  const withoutAccount = await tx.$queryRaw<{ email: string }[]>`
    SELECT unnest(${emails}::text[]) AS "email" EXCEPT SELECT "email" FROM "Person"`
  const strangers = withoutAccount.map(({ email }) => email)
  const reasons = new Map<string, SkipReason>()
  for (const { email } of await findDeletedOrChangedAddresses(tx, strangers)) reasons.set(email, 'retired')
  for (const { email, standing } of [...others, ...guests, ...rows]) if (standing) reasons.set(email, standing)
  return reasons
}

export type NewPerson = Pick<PersonEntry, 'email' | 'name' | 'status'>

/** Builds the SQL for a table `a` with one row per person, numbered from 1 in the column `place`. */
const peopleTableSql = (people: readonly NewPerson[]) => Prisma.sql`
  unnest(${people.map(({ email }) => email)}::text[], ${people.map(({ name }) => name)}::text[],
    ${people.map(({ status }) => status)}::text[]) WITH ORDINALITY a("email", "name", "status", "place")`

/** Subscribes people as confirmed, because an organizer stated that they agreed. */
export async function addSubscribers(tx: Tx, people: readonly NewPerson[], source: string): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "Subscription" ("id", "email", "name", "source", "importedFrom", "askedAt", "confirmedAt")
    SELECT gen_random_uuid(), "email", nullif("name", ''), 'import', ${source}, now(), now() FROM ${peopleTableSql(people)}
    ON CONFLICT DO NOTHING`
}

/** Adds an RSVP per person, in list order. Existing people keep their names. The caller must lock the Event row. */
export async function addGuests(
  tx: Tx,
  people: readonly NewPerson[],
  source: string,
  eventId: string,
  mode: string | null,
): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "Person" ("id", "email", "name") SELECT gen_random_uuid(), "email", "name" FROM ${peopleTableSql(people)}
    ON CONFLICT DO NOTHING`
  await tx.$executeRaw`
    INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "awaitsApproval", "mode", "queuedAt", "sequence", "importedFrom")
    SELECT gen_random_uuid(), ${eventId}::uuid, (SELECT "id" FROM "Person" WHERE "email" = a."email"),
           (CASE "status" WHEN 'yes' THEN 'going' ELSE 'waitlisted' END)::"RsvpStatus", "status" = 'to-approve', ${mode},
           statement_timestamp() + "place" * interval '1 microsecond', -1, ${source}
      FROM ${peopleTableSql(people)}`
}

/** Saves unconfirmed RSVPs for the event, or without `eventId` unconfirmed subscriptions, for people to confirm. */
export async function addConfirmationRequests(
  tx: Tx,
  people: readonly NewPerson[],
  source: string,
  eventId: string | null,
  mode: string | null,
): Promise<{ id: string; email: string }[]> {
  if (eventId)
    return tx.$queryRaw`
      INSERT INTO "RsvpRequest" ("id", "eventId", "email", "name", "mode")
      SELECT gen_random_uuid(), ${eventId}::uuid, "email", "name", ${mode} FROM ${peopleTableSql(people)} RETURNING "id", "email"`
  return tx.$queryRaw`
    INSERT INTO "SubscriptionRequest" ("id", "email", "name", "source", "importedFrom")
    SELECT gen_random_uuid(), "email", nullif("name", ''), 'import-confirmed', ${source} FROM ${peopleTableSql(people)}
    RETURNING "id", "email"`
}
