import { enqueueMail, wasMailDropped, wasMailQueued } from '#domains/mail/outbox'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { handOver } from '#domains/people/manage/commands-handover'
import type { Handover } from '#domains/people/manage/schema'
import { checkMayJoin, checkMayJoinByProvider } from '#domains/people/person/membership'
import {
  checkRoleChange,
  isSignInRequestOpen,
  nameRequiredError,
  noSuchPerson,
  signInMinutes,
  signInRequestEndedError,
  signInTokenScope,
  signInTries,
  wrongCodeError,
} from '#domains/people/person/rules'
import * as store from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { recordConfirmedRequests } from '#domains/site/unconfirmed-requests'
import { type Actor, isOrganizer, type Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { isSignInCodeFor } from '#lib/auth/sign-in-code'
import { checkToken, makeToken, readToken } from '#lib/auth/token'
import { readDatabaseTime, runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Person, SignInRequest } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, organizersOnly, type Result, signInFirst } from '#lib/result'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Ends the actor's current session and closes its open live-update streams. */
export async function signOut(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await store.deleteSessions(tx, actor.id, actor.sessionId)
    await notify(tx, 'quorum_person', actor.id)
    return ok(null)
  })
}

export async function signOutEverywhere(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await store.deleteSessions(tx, actor.id)
    await notify(tx, 'quorum_person', actor.id)
    return ok(null)
  })
}

export async function saveProfile(
  actor: Actor,
  profile: { name: string; timeZone?: string | undefined },
): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    if (!(await store.lockPerson(tx, actor.id))) return signInFirst()
    await store.savePersonNameAndTimeZone(tx, actor.id, { name: profile.name, timeZone: profile.timeZone ?? null })
    return ok(null)
  })
}

/** Sets whether members can find the actor by name in the search. */
export async function setOwnSearchVisibility(actor: Actor, findable: boolean): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await store.setPersonVisibleInSearch(tx, actor.id, findable)
    return ok(null)
  })
}

const refuse = (field: string, message: string) =>
  fail('invalid', 'invalid', message, { fields: { [field]: [message] } })

/** Changes a person's role. Takes effect immediately, even on pages that they have open. */
export async function setRole(
  actor: Actor,
  change: { personId: string; role: 'member' | 'organizer'; handover?: Handover },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can change roles.'))
  return transaction(async (tx) => {
    const organizers = await store.lockOrganizers(tx)
    if (!organizers.includes(actor.id)) return organizersOnly(t('Only organizers can change roles.'))
    const person = await store.lockPerson(tx, change.personId)
    if (!person || person.removedAt) return noSuchPerson()
    const verdict = checkRoleChange(organizers, change)
    if (!verdict.ok) return verdict
    if (change.handover && person.role === 'organizer') {
      const { successorId } = change.handover
      const successor =
        successorId !== person.id && organizers.includes(successorId) && (await store.lockPerson(tx, successorId))
      if (!successor) return refuse('successorId', t('Only another organizer can take over. Choose someone else.'))
      const handed = await handOver(tx, person, successor, change.handover, actor)
      if (!handed.ok) return handed
    }
    await applyRoleChange(tx, actor, person, change.role)
    return ok(null)
  })
}

/** Makes the person with this email address an organizer, and creates their account if they have none. Idempotent. */
export async function addOrganizer(
  actor: Actor,
  { email, name: typed }: { email: string; name?: string | undefined },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can change roles.'))
  return runTransactionOrRollBack(async (tx) => {
    if (!(await store.lockOrganizers(tx)).includes(actor.id))
      return organizersOnly(t('Only organizers can change roles.'))
    const { person } = await store.lockOrCreatePersonByEmail(tx, email, '')
    if (person.removedAt) return refuse('email', t('This person is blocked. Unblock them first.'))
    if (!person.name) {
      const name = typed ?? (await store.findImportedName(tx, email))
      if (!name) return refuse('name', t('We don’t know their name yet. Enter it.'))
      await store.savePersonNameAndTimeZone(tx, person.id, { name })
    }
    await applyRoleChange(tx, actor, person, 'organizer')
    return ok(null)
  })
}

async function applyRoleChange(tx: Tx, actor: Member, person: Person, role: Person['role']): Promise<void> {
  if (person.role === role) return
  await store.setPersonRole(tx, person.id, role)
  if (person.id !== actor.id) await enqueueMail(tx, { kind: 'role-changed', to: person.email, payload: { role } })
  await notify(tx, 'quorum_person', person.id)
  await recordAuditEntry(tx, actor, { act: 'role-changed', subject: 'person', subjectId: person.id, detail: { role } })
}

/**
 * Sends a sign-in email, without revealing whether the address has an account. The email's link works in any browser,
 * but its code works only in `browser`. Earlier emails keep working.
 * @param known - whether this browser has signed in with this address before; if so, a separate rate limit applies
 */
export async function requestSignIn(
  input: { email: string; to?: string | undefined },
  browser: string,
  known = false,
): Promise<Result<{ requestId: string }>> {
  return transaction(async (tx) => {
    const now = await readDatabaseTime(tx)
    const expiresAt = new Date(now.getTime() + signInMinutes * minuteMs)
    const { email } = input
    const id = await store.createSignInRequest(tx, { email, browser, returnTo: input.to ?? null, expiresAt })
    const { dropped } = await enqueueMail(tx, {
      kind: 'sign-in',
      to: email,
      payload: { requestId: id },
      limit: known ? 'sign-in-known' : 'sign-in',
    })

    // If the hourly limit dropped the new email, lead to the previous request, whose code was sent.
    const last = await store.findLatestSignInRequestId(tx, { email, browser, except: id, now })
    if (!dropped || !last) return ok({ requestId: id })

    await store.endSignInRequest(tx, id, now)
    return ok({ requestId: last })
  })
}

export type SignedIn = { sessionId: string; email: string; to: string }

/** The page of a sign-in link, for someone who has proven their address but must still give a name. */
type NamePage = { link: string }

type CodeAttempt = { request: string; code: string; name?: string | undefined }

export function signInByCode(attempt: CodeAttempt, browser: string, userAgent: string): Promise<Result<SignedIn>> {
  return withRightCode(attempt, browser, (tx, request, now) => finishSignIn(tx, request, attempt.name, userAgent, now))
}

/** Like `signInByCode`, but a missing name leads to the link of the same email, so that the code is typed only once. */
export function signInByCodeForm(
  attempt: CodeAttempt,
  browser: string,
  userAgent: string,
): Promise<Result<SignedIn | NamePage>> {
  return withRightCode<SignedIn | NamePage>(attempt, browser, async (tx, request, now) => {
    const done = await finishSignIn(tx, request, attempt.name, userAgent, now)
    return isNameNeeded(done) ? ok(namePageOf(request)) : done
  })
}

const isNameNeeded = (done: Result<SignedIn>) => !done.ok && done.failure.code === 'name-needed'

function namePageOf(request: Pick<SignInRequest, 'id' | 'email' | 'expiresAt'>): NamePage {
  return { link: paths.signInLink(makeToken(request.id, request.expiresAt, signInTokenScope(request))) }
}

/**
 * Accepts the code from any email that this browser requested for the address, since they may arrive in any order. A
 * wrong code counts against all of them, so that no code faces more than `signInTries` guesses.
 */
async function withRightCode<T>(
  attempt: CodeAttempt,
  browser: string,
  finish: (tx: Tx, request: SignInRequest, now: Date) => Promise<Result<T>>,
): Promise<Result<T>> {
  const asked = await store.findSignInRequest(attempt.request)
  if (asked?.browser !== browser) return signInRequestEndedError()

  return transaction(async (tx) => {
    const requests = await store.lockSignInRequestsOfBrowser(tx, asked)
    const now = await readDatabaseTime(tx)
    const open = requests.filter((request) => isSignInRequestOpen(request, now))
    for (const request of open)
      if (await isSentCodeOf(tx, request, attempt.code))
        return finish(tx, await store.setSignInReturnPath(tx, request.id, asked.returnTo), now)

    for (const { id } of open) await store.recordWrongCode(tx, id)
    const left = Math.max(0, ...open.map(({ tries }) => signInTries - tries - 1))
    return left > 0 ? wrongCodeError(left) : signInRequestEndedError()
  })
}

/** A code whose email the limit dropped is wrong. Otherwise, requests beyond the limit would allow more guesses. */
async function isSentCodeOf(tx: Tx, { id, email }: SignInRequest, code: string): Promise<boolean> {
  const unsent = await wasMailDropped(tx, { kind: 'sign-in', to: email, payload: { requestId: id } })
  return isSignInCodeFor(id, code) && !unsent
}

/**
 * Signs in with the link from an email, after the button on its page was pressed (rule 5 in docs/architecture.md). A
 * link works once.
 */
export async function signInByLink(
  attempt: { token: string; name?: string | undefined },
  userAgent: string,
): Promise<Result<SignedIn>> {
  const token = readToken(attempt.token)
  if (!token) return signInRequestEndedError()
  return transaction(async (tx) => {
    const request = await store.lockSignInRequest(tx, token.id)
    const now = await readDatabaseTime(tx)
    if (!request || !isSignInRequestOpen(request, now)) return signInRequestEndedError()
    if (checkToken(token, signInTokenScope(request), now) !== 'good') return signInRequestEndedError()
    return finishSignIn(tx, request, attempt.name, userAgent, now)
  })
}

/**
 * Signs in with an address that a provider such as GitHub has verified; the caller must check that it has. Someone
 * whose name the site doesn't have gets a sign-in link instead, whose page asks for it.
 */
export async function signInByProvider(
  { email, to, isCurrent = false }: { email: string; to?: string | undefined; isCurrent?: boolean },
  browser: string,
  userAgent: string,
): Promise<Result<SignedIn | NamePage>> {
  return transaction(async (tx) => {
    const admitted = await checkMayJoinByProvider(tx, email, isCurrent)
    if (!admitted.ok) return admitted

    const now = await readDatabaseTime(tx)
    const returnTo = to ?? null
    const begun = await beginSession(tx, { email, returnTo }, undefined, userAgent, now)
    if (!isNameNeeded(begun)) return begun

    const expiresAt = new Date(now.getTime() + signInMinutes * minuteMs)
    const id = await store.createSignInRequest(tx, { email, browser, returnTo, expiresAt })
    return ok(namePageOf({ id, email, expiresAt }))
  })
}

/** Local mode only: signs in as the first organizer or member of the sample community. */
export async function signInLocally(role: 'organizer' | 'member', userAgent: string): Promise<Result<SignedIn>> {
  if (env().mode !== 'local') return fail('not-found', 'not-found', t('We can’t find that page.'))
  const person = await store.findFirstPersonByRole(role)
  if (!person) return fail('not-found', 'nobody-there', t('No one has that role yet.'))
  return transaction(async (tx) => {
    const sessionId = await store.createSession(tx, person.id, userAgent, await readDatabaseTime(tx))
    return ok({ sessionId, email: person.email, to: role === 'organizer' ? paths.organize() : paths.home() })
  })
}

/** Starts a session and ends the sign-in request. */
async function finishSignIn(
  tx: Tx,
  request: Pick<SignInRequest, 'id' | 'email' | 'returnTo' | 'createdAt'>,
  typedName: string | undefined,
  userAgent: string,
  now: Date,
): Promise<Result<SignedIn>> {
  const admitted = await checkMayJoin(tx, request.email)
  if (!admitted.ok) return admitted

  const begun = await beginSession(tx, request, typedName, userAgent, now)
  if (!begun.ok) return begun

  // The link that follows a provider's sign-in came in no email, so it says nothing about the mailbox.
  if (await wasMailQueued(tx, { kind: 'sign-in', to: request.email, payload: { requestId: request.id } }))
    await unblockConfirmedAddresses(tx, [request])

  await store.endSignInRequest(tx, request.id, now)
  await recordConfirmedRequests(tx, [request.email])
  return begun
}

const signInBlockedError = () => fail('forbidden', 'removed', t('This email address can no longer sign in.'))

/** Starts a session for a proven email address. */
async function beginSession(
  tx: Tx,
  { email, returnTo }: Pick<SignInRequest, 'email' | 'returnTo'>,
  typedName: string | undefined,
  userAgent: string,
  now: Date,
): Promise<Result<SignedIn>> {
  // Asked first, so that a blocked address gets no account and no question for a name.
  if (await isBlocked(tx, email)) return signInBlockedError()

  const person = await ensureAccount(tx, email, typedName)
  if (!person) return nameRequiredError()
  if (person.removedAt) return signInBlockedError()

  await store.markSignedIn(tx, person.id)
  const sessionId = await store.createSession(tx, person.id, userAgent, now)
  return ok({ sessionId, email, to: returnTo ?? paths.home() })
}

/** The locked account of an address. A new or nameless one gets the typed or imported name. Null if it needs one. */
async function ensureAccount(
  tx: Tx,
  email: string,
  typedName: string | undefined,
): Promise<Pick<Person, 'id' | 'removedAt'> | null> {
  const known = await store.lockExistingPerson(tx, email)
  if (known?.name) return known

  const name = typedName || (await store.findImportedName(tx, email))
  if (!name) return null

  const { person } = await store.lockOrCreatePersonByEmail(tx, email, name)
  if (!person.name) await store.savePersonNameAndTimeZone(tx, person.id, { name })
  return person
}

/** Ends one of the actor's sessions and closes its live-update streams. Idempotent. */
export async function endSession(actor: Actor, sessionId: string): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await store.deleteSessions(tx, actor.id, sessionId)
    await notify(tx, 'quorum_person', actor.id)
    return ok(null)
  })
}

export async function endOtherSessions(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await store.deleteOtherSessions(tx, actor.id, actor.sessionId)
    await notify(tx, 'quorum_person', actor.id)
    return ok(null)
  })
}
