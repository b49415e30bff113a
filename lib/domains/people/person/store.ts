import { sessionDays, sessionExpiry } from '#lib/auth/session-length'
import { db, type Tx } from '#lib/db/client'
import { type Person, Prisma, type SignInRequest } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { notify } from '#lib/realtime/notify-and-listen'

type LockedPerson = { person: Person; isNew: boolean }

/**
 * Finds or creates the person with this email address, and locks their row until commit. The new account of a blocked
 * address is blocked, so roll back when you refuse it.
 */
export async function lockOrCreatePersonByEmail(tx: Tx, email: string, name: string): Promise<LockedPerson> {
  return (await lockOrCreatePeopleByEmail(tx, [{ email, name }]))[0] as LockedPerson
}

/** Like `lockOrCreatePersonByEmail`, for several distinct email addresses. Returns each input with its person. */
export async function lockOrCreatePeopleByEmail<T extends { email: string; name: string }>(
  tx: Tx,
  wanted: readonly T[],
): Promise<(T & LockedPerson)[]> {
  // Insert and lock the people in a fixed order, so that two callers cannot deadlock.
  const data = wanted
    .map(({ email, name }) => ({ id: newId(), email, name }))
    .sort((a, b) => (a.email < b.email ? -1 : 1))
  const emails = data.map(({ email }) => email)
  // Retry if a person is deleted between the insert and the select.
  for (let attempt = 0; attempt < 3; attempt++) {
    // A new row needs no lock: no one else sees it before the commit.
    let people = await tx.person.createManyAndReturn({ data, skipDuplicates: true })
    if (people.length < data.length)
      people =
        await tx.$queryRaw`SELECT * FROM "Person" WHERE "email" = ANY(${emails}::text[]) ORDER BY "id" FOR NO KEY UPDATE`
    const locked = wanted.flatMap((one) => {
      const person = people.find(({ email }) => email === one.email)
      return person ? [{ ...one, person, isNew: data.some(({ id }) => id === person.id) }] : []
    })
    if (locked.length === wanted.length) return locked
  }
  throw new Error('A person vanished under its lock.')
}

/** The person with this email address, locked until commit. Null if there is none. */
export async function lockExistingPerson(tx: Tx, email: string): Promise<Person | null> {
  const [locked] = await tx.$queryRaw<
    { id: string }[]
  >`SELECT "id" FROM "Person" WHERE "email" = ${email} FOR NO KEY UPDATE`
  return locked ? tx.person.findUnique({ where: { id: locked.id } }) : null
}

/** The person, locked until commit. */
export async function lockPerson(tx: Tx, personId: string): Promise<Person | null> {
  await tx.$queryRaw`SELECT "id" FROM "Person" WHERE "id" = ${personId}::uuid FOR NO KEY UPDATE`
  return tx.person.findUnique({ where: { id: personId } })
}

/** Reads a person by id without locking. Also finds blocked people. */
export async function findPerson(tx: Tx, personId: string): Promise<Person | null> {
  return tx.person.findUnique({ where: { id: personId } })
}

/** Reads a person by email address without locking. Also finds blocked people. */
export async function findPersonByEmail(tx: Tx, email: string): Promise<Person | null> {
  return tx.person.findUnique({ where: { email } })
}

/** SQL: the RSVP requests `q` with which organizers asked guests. Only their email tells them from a visitor's. */
export const askedGuestsSql = Prisma.sql`"RsvpRequest" q JOIN "OutgoingMail" m ON m."recipient" = q."email"
  AND m."kind" = 'guest-asked' AND m."payload"->>'requestId' = q."id"::text`

/**
 * The name that an organizer has entered or imported for this address. Other unconfirmed RSVPs don't count, since anyone
 * can send one.
 */
export async function findImportedName(tx: Tx, email: string): Promise<string | null> {
  const [found] = await tx.$queryRaw<{ name: string }[]>`
    SELECT "name" FROM (
      SELECT "name", 1 AS "rank", "askedAt" FROM "Subscription" WHERE "email" = ${email}
      UNION ALL
      SELECT "name", 2, "createdAt" FROM "SubscriptionRequest" WHERE "email" = ${email} AND "importedFrom" IS NOT NULL
      UNION ALL
      SELECT q."name", 2, q."createdAt" FROM ${askedGuestsSql} WHERE q."email" = ${email}
    ) names WHERE "name" <> '' ORDER BY "rank", "askedAt" DESC LIMIT 1`
  return found?.name ?? null
}

/** Blocks and roles are stored with an account, so an address without one gets one, with its imported name. */
export async function lockOrCreateAccount(tx: Tx, email: string): Promise<Person> {
  const name = await findImportedName(tx, email)
  return (await lockOrCreatePersonByEmail(tx, email, name ?? '')).person
}

/** Saves a name and time zone. A new name shows on open boards immediately, and a job updates drafts of notes. */
export async function savePersonNameAndTimeZone(
  tx: Tx,
  personId: string,
  data: { name: string; timeZone?: string | null },
): Promise<void> {
  const before = await tx.person.findUnique({ where: { id: personId }, select: { name: true } })
  await tx.person.update({ where: { id: personId }, data })
  if (before?.name === data.name) return
  await notify(tx, 'quorum_person', personId)
  if (before?.name) await enqueueJob(tx, 'person-renamed', { personId }, { key: `person-renamed:${personId}` })
}

export async function isPersonVisibleInSearch(tx: Tx, personId: string): Promise<boolean> {
  const person = await tx.person.findUnique({ where: { id: personId }, select: { findable: true } })
  return person?.findable === true
}

export async function setPersonVisibleInSearch(tx: Tx, personId: string, findable: boolean): Promise<void> {
  await tx.person.updateMany({ where: { id: personId }, data: { findable } })
}

/** Records that the person has proven their email address by signing in. */
export async function markSignedIn(tx: Tx, personId: string): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { hasSignedIn: true } })
}

/** Creates the session of someone who has signed in, and returns its id, for the cookie. */
export async function createSession(tx: Tx, personId: string, userAgent: string, now: Date): Promise<string> {
  const id = newId()
  const { role } = await tx.person.findUniqueOrThrow({ where: { id: personId }, select: { role: true } })
  await createSessions(tx, [{ id, personId, userAgent, bySignIn: true }], now, role)
  return id
}

export type NewSession = { id: string; personId: string; userAgent: string; bySignIn: boolean }

export async function createSessions(
  tx: Tx,
  sessions: readonly NewSession[],
  now: Date,
  role: Person['role'] = 'member',
): Promise<void> {
  const expiresAt = sessionExpiry(role, now)
  const data = sessions.map((one) => ({ ...one, userAgent: one.userAgent.slice(0, 200), seenAt: now, expiresAt }))
  if (data.length > 0) await tx.session.createMany({ data })
}

export async function deleteSessions(tx: Tx, personId: string, sessionId?: string): Promise<void> {
  await tx.session.deleteMany({ where: { personId, ...(sessionId !== undefined && { id: sessionId }) } })
}

export async function deleteOtherSessions(tx: Tx, personId: string, sessionId: string): Promise<void> {
  await tx.session.deleteMany({ where: { personId, id: { not: sessionId } } })
}

/** The current sessions of a person, last used first. */
export async function listSessions(
  personId: string,
): Promise<{ id: string; userAgent: string; createdAt: Date; seenAt: Date }[]> {
  return db().session.findMany({
    where: { personId, expiresAt: { gt: new Date() } },
    select: { id: true, userAgent: true, createdAt: true, seenAt: true },
    orderBy: [{ seenAt: 'desc' }, { id: 'asc' }],
    take: 100,
  })
}

export async function createSignInRequest(
  tx: Tx,
  row: { email: string; browser: string; returnTo: string | null; expiresAt: Date },
): Promise<string> {
  const id = newId()
  await tx.signInRequest.create({ data: { id, ...row } })
  return id
}

type SignInRequestKey = { email: string; browser: string; now: Date }

/** The id of this browser's newest open sign-in request for the email address, other than `except`. */
export async function findLatestSignInRequestId(
  tx: Tx,
  { email, browser, now, except }: SignInRequestKey & { except: string },
): Promise<string | null> {
  const open = { email, browser, endedAt: null, expiresAt: { gt: now }, id: { not: except } }
  const found = await tx.signInRequest.findFirst({ where: open, select: { id: true }, orderBy: { createdAt: 'desc' } })
  return found?.id ?? null
}

export async function endSignInRequests(
  tx: Tx,
  { email, browser, now, except }: SignInRequestKey & { except: string },
): Promise<void> {
  const others = { email, browser, endedAt: null, id: { not: except } }
  await tx.signInRequest.updateMany({ where: others, data: { endedAt: now } })
}

/** A browser's unused sign-in requests for an email address, locked until commit. */
export async function lockSignInRequestsOfBrowser(
  tx: Tx,
  { email, browser }: Pick<SignInRequest, 'email' | 'browser'>,
): Promise<SignInRequest[]> {
  return tx.$queryRaw`
    SELECT * FROM "SignInRequest" WHERE "email" = ${email} AND "browser" = ${browser} AND "endedAt" IS NULL
     ORDER BY "id" FOR NO KEY UPDATE`
}

/** The sign-in request, locked until commit. */
export async function lockSignInRequest(tx: Tx, id: string): Promise<SignInRequest | null> {
  await tx.$queryRaw`SELECT "id" FROM "SignInRequest" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  return tx.signInRequest.findUnique({ where: { id } })
}

/** Reads a sign-in request without locking it, whether or not it is still open. */
export async function findSignInRequest(id: string): Promise<SignInRequest | null> {
  return db().signInRequest.findUnique({ where: { id } })
}

export async function setSignInReturnPath(tx: Tx, id: string, returnTo: string | null): Promise<SignInRequest> {
  return tx.signInRequest.update({ where: { id }, data: { returnTo } })
}

export async function recordWrongCode(tx: Tx, id: string): Promise<void> {
  await tx.signInRequest.update({ where: { id }, data: { tries: { increment: 1 } } })
}

/** Ends a sign-in request, so that its link and code can't be used again. */
export async function endSignInRequest(tx: Tx, id: string, now: Date): Promise<void> {
  await tx.signInRequest.update({ where: { id }, data: { endedAt: now } })
}

/** Blocks a person, or unblocks them if `removedAt` is null. Either way, their role becomes `member`. */
export async function setPersonBlocked(tx: Tx, personId: string, removedAt: Date | null): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { removedAt, role: 'member' } })
}

/** The ids of all organizers, locked until commit. */
export async function lockOrganizers(tx: Tx): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "Person" WHERE "role" = 'organizer' AND "removedAt" IS NULL ORDER BY "id" FOR NO KEY UPDATE`
  return rows.map((row) => row.id)
}

/** Takes an advisory lock, so that only one process creates the first organizer. There may be no row to lock yet. */
export async function lockFirstOrganizerCreation(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('first-organizer'))`
}

/** Sets a person's role. A new organizer loses the sessions that were started by an RSVP link. */
export async function setPersonRole(tx: Tx, personId: string, role: 'member' | 'organizer'): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { role } })
  if (role === 'organizer') await limitOrganizerSessions(tx, personId)
}

/** Shortens a new organizer's sessions. Ends those that RSVP links started, since such links can be forwarded. */
async function limitOrganizerSessions(tx: Tx, personId: string): Promise<void> {
  await tx.session.deleteMany({ where: { personId, bySignIn: false } })
  await tx.$executeRaw`
    UPDATE "Session" SET "expiresAt" = least("expiresAt", "seenAt" + make_interval(days => ${sessionDays.organizer}))
     WHERE "personId" = ${personId}::uuid`
}

export async function setNameHidden(tx: Tx, personId: string, nameHidden: boolean): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { nameHidden } })
}

/** Makes a person an organizer, and unblocks them if needed. */
export async function reinstateOrganizer(tx: Tx, personId: string): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { role: 'organizer', removedAt: null } })
  await limitOrganizerSessions(tx, personId)
}

/** The first person with this role, for the sign-in links of local mode. */
export async function findFirstPersonByRole(role: 'member' | 'organizer'): Promise<Person | null> {
  return db().person.findFirst({ where: { role, removedAt: null }, orderBy: [{ createdAt: 'asc' }, { email: 'asc' }] })
}
