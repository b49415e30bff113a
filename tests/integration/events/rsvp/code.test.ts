import { afterAll, expect, it } from 'vitest'
import { POST as codeRoute } from '#app/api/events/[slug]/rsvps/code/route'
import { POST as resendRoute } from '#app/api/events/[slug]/rsvps/link/route'
import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { getRsvpCodeState } from '#domains/events/rsvp/code'
import { signInByCode } from '#domains/people/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { getOwnData } from '#domains/privacy/queries'
import { trapFieldName } from '#domains/site/rules-doubtful-forms'
import { visitor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { signInCodeFor } from '#lib/auth/sign-in-code'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { identifyBrowser } from '#lib/http/browser-identity'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { hiddenFieldsIn, postForm, postFormAsPerson, postPageForm } from '#tests/integration/support/forms'
import { codeIn, deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aPerson, aRequest, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

const email = 'ana@example.org'
const form = { name: 'Ana', email }
const withoutFlags = (cookie: string | null | undefined) => cookie?.split(';')[0] ?? ''
const otherThan = (code: string) => (code === '000000' ? '000001' : '000000')
const confirm = async (token: string) => valued(await actByRsvpLink(visitor, token, { action: 'confirm' }, 'a test'))
const latestRequest = () => db().rsvpRequest.findFirstOrThrow({ orderBy: { createdAt: 'desc' } })
const passMinutes = (minutes: number) =>
  db().$executeRaw`UPDATE "RsvpRequest" SET "createdAt" = "createdAt" - ${minutes}::int * interval '1 minute'`

/** The latest request's code, whether or not an email has it. */
const luckyGuess = async () => signInCodeFor((await latestRequest()).id)

async function latestMail(to = email) {
  await deliver()
  return (await mailbox(to))[0]
}

async function expectOnlyLink(): Promise<void> {
  const mail = await latestMail()
  expect(mail?.text).toContain('Review and confirm')
  expect(() => codeIn(mail)).toThrow('no code')
}

function aTab(event: Event, browser = identifyBrowser(null)) {
  const options = { params: { slug: event.slug }, cookie: withoutFlags(browser.cookie) }
  const sendForm = (to = email) => postFormAsPerson(formRoute, { ...form, email: to }, options)
  const answerTo = async (code: string) => (await postForm(codeRoute, { code }, { ...options, asJson: true })).json()

  return {
    browser,
    options,
    sendForm,
    answerTo,
    enter: async (code: string): Promise<string> => (await answerTo(code)).code ?? 'ok',
    state: () => getRsvpCodeState(event.id, browser.hash),
    async askForCode(to = email) {
      await sendForm(to)
      return codeIn(await latestMail(to))
    },
  }
}

const previewOf = (mail: { html: string } | undefined) =>
  /<div style="display:none[^>]*>([^<]*)/.exec(mail?.html ?? '')?.[1]
const firstSentences = 'We got an RSVP for this event with your email address. Confirm it to finish.'

it('begins the email’s preview text, for an address without an account', async () => {
  const code = await aTab(await anEvent()).askForCode()

  expect(previewOf(await latestMail())).toBe(`${code} is your code. ${firstSentences}`)
})

it.each([true, false])('begins it for an account too (has signed in: %s)', async (hasSignedIn) => {
  await db().person.create({ data: { id: newId(), ...form, hasSignedIn } })
  const code = await aTab(await anEvent()).askForCode()

  expect(previewOf(await latestMail())).toBe(`${code} is your code. ${firstSentences}`)
})

it('opens the email’s link, and neither confirms nor signs in', async () => {
  const event = await anEvent()
  const tab = aTab(event)
  const code = await tab.askForCode()
  const mail = await latestMail()
  expect(mail?.subject).toBe(`Confirm your RSVP: ${event.title}`)

  const answer = await postForm(codeRoute, { code: `${code.slice(0, 3)} ${code.slice(3)}` }, tab.options)
  expect(Object.fromEntries(answer.headers)).toEqual({
    location: `/rsvp/${tokenIn(mail, 'rsvp')}`,
    'cache-control': 'no-store',
  })

  const signIn = { request: (await latestRequest()).id, code, name: 'Ana' }
  expect(codeOf(await signInByCode(signIn, tab.browser.hash, 'a test'))).toBe('sign-in-ended')
  expect([await rsvpsOf(event), await db().person.count(), await db().session.count()]).toEqual([[], 0, 0])
})

it('works only in its browser, whose tries no other browser uses up', async () => {
  const event = await anEvent()
  const own = aTab(event)
  const other = aTab(event)
  const code = await own.askForCode()
  expect([await other.state(), await other.enter(code)]).toEqual([null, 'code-ended'])

  await other.askForCode()
  for (let i = 0; i < 5; i++) expect(await other.enter(code)).not.toBe('ok')
  expect(await aTab(await anEvent(), own.browser).enter(code)).toBe('code-ended')
  expect(await own.enter(code)).toBe('ok')
})

it('takes the code of each of the browser’s emails, for its own 10 minutes', async () => {
  const tab = aTab(await anEvent())
  const first = await tab.askForCode()
  await passMinutes(9)
  const codes = [first, await tab.askForCode(), await tab.askForCode('bo@example.org')]
  expect(await Promise.all(codes.map(tab.enter))).toEqual(['ok', 'ok', 'ok'])

  await passMinutes(1)
  expect(await Promise.all(codes.map(tab.enter))).toEqual(['wrong-code', 'ok', 'ok'])

  await passMinutes(9)
  expect(await Promise.all(codes.map(tab.enter))).toEqual(Array(3).fill('code-ended'))
  expect(await tab.state()).toBe('ended')
})

it('allows 5 tries across the requests for an address, and then only the link', async () => {
  const tab = aTab(await anEvent())
  const first = await tab.askForCode()
  for (const typed of [otherThan(first), otherThan(first), otherThan(first), '123']) await tab.enter(typed)

  const second = await tab.askForCode()
  expect((await tab.answerTo(otherThan(second))).detail).toContain('1 try left')
  expect(await tab.enter(second)).toBe('ok')
  for (const code of [otherThan(second), first, second]) expect(await tab.enter(code)).toBe('code-ended')

  await tab.sendForm()
  await expectOnlyLink()
  expect([await tab.state(), await tab.enter(await luckyGuess())]).toEqual(['ended', 'code-ended'])
  await confirm(tokenIn(await latestMail(), 'rsvp'))
  expect(await tab.enter(await tab.askForCode('bo@example.org'))).toBe('ok')
})

it('gives no tries back when an earlier request expires', async () => {
  const tab = aTab(await anEvent())
  await tab.askForCode()
  await passMinutes(9)
  const code = await tab.askForCode()
  for (let i = 0; i < 5; i++) await tab.enter(otherThan(code))

  await passMinutes(2)
  expect(await tab.enter(code)).toBe('code-ended')
})

it('counts parallel tries, also at two events', async () => {
  const one = aTab(await anEvent())
  const two = aTab(await anEvent(), one.browser)
  await one.askForCode()
  const code = await two.askForCode()

  const answers = await Promise.all(Array.from({ length: 20 }, (_, i) => (i % 2 ? one : two).enter(otherThan(code))))
  expect(answers.filter((answer) => answer === 'wrong-code')).toHaveLength(4)
  expect((await db().rsvpRequest.aggregate({ _sum: { wrongCodes: true } }))._sum.wrongCodes).toBe(5)
  expect(await two.enter(code)).toBe('code-ended')
})

it('refuses a code whose email still waits, or was past the hourly limit', async () => {
  const tab = aTab(await anEvent())
  await tab.sendForm()
  const first = await luckyGuess()
  expect(await tab.enter(first)).toBe('wrong-code')

  for (let i = 0; i < 3; i++) await tab.sendForm()
  await deliver()
  expect([await tab.enter(await luckyGuess()), await tab.enter(first)]).toEqual(['wrong-code', 'ok'])
})

it.each(['JSON', 'a member'])('gives no code to %s', async (sender) => {
  const tab = aTab(await anEvent())
  const session = withoutFlags(await sessionCookie((await aMember('Bo')).sessionId))
  const how = sender === 'JSON' ? { asJson: true } : { cookie: `${tab.options.cookie}; ${session}` }
  await postForm(formRoute, form, { ...tab.options, ...how })

  await expectOnlyLink()
  expect([await tab.state(), await tab.enter(await luckyGuess())]).toEqual([null, 'code-ended'])
})

it('resends a link without its code', async () => {
  const tab = aTab(await anEvent())
  await tab.askForCode()
  await postFormAsPerson(resendRoute, { email }, tab.options)
  await expectOnlyLink()
})

it('sends a late email with only its link', async () => {
  const event = await anEvent()
  await aTab(event).sendForm()
  await passMinutes(11)

  await expectOnlyLink()
  await confirm(tokenIn(await latestMail(), 'rsvp'))
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going' }])
})

it('answers the same for every address, also after a Confirm elsewhere', async () => {
  const event = await anEvent()
  await aPerson('Blocked', { removedAt: new Date() })
  await confirm((await aRequest(event, 'seated@example.org')).link)
  for (let i = 0; i < 3; i++) await aRequest(event, 'limited@example.org')

  async function answersFor(name: string) {
    const tab = aTab(event)
    const sent = await tab.sendForm(`${name}@example.org`)
    const mail = await latestMail(`${name}@example.org`)
    if (name === 'elsewhere') await confirm(tokenIn(mail, 'rsvp'))

    const answers: unknown[] = [sent.status, [...sent.headers]]
    for (let i = 0; i < 6; i++) answers.push(await tab.state(), await tab.answerTo(otherThan(await luckyGuess())))
    return answers
  }

  const usual = await answersFor('new')
  expect(usual.filter((answer) => answer === 'open')).toHaveLength(5)
  for (const name of ['blocked', 'seated', 'limited', 'elsewhere']) expect(await answersFor(name), name).toEqual(usual)
})

it('gives a doubtful form its code with the second press, in a browser that had no cookie', async () => {
  const params = { slug: (await anEvent()).slug }
  const page = await postPageForm(formRoute, { ...form, [trapFieldName]: 'filled in' }, { params })
  expect(await db().rsvpRequest.count()).toBe(0)

  const sent = await postForm(formRoute, hiddenFieldsIn(await page.text()), { params })
  const cookie = withoutFlags(sent.headers.getSetCookie()[0])
  const answer = await postForm(codeRoute, { code: codeIn(await latestMail()) }, { params, cookie })
  expect(answer.headers.get('location')).toMatch(/^\/rsvp\//)
})

it('stores no code, token or cookie, not even of a refused form', async () => {
  const tab = aTab(await anEvent())
  const code = await tab.askForCode()
  const refused = await postForm(codeRoute, { code: `${code}!` }, tab.options)
  expect(refused.headers.get('location')).toMatch(/\?sent=1&draft=[\w-]+#rsvp$/)
  const { token } = await tab.answerTo(code)

  const request = await latestRequest()
  const stored = JSON.stringify([request, await db().formDraft.findMany(), await db().outgoingMail.findMany()])
  expect(stored).not.toMatch(new RegExp(`\\b${code}\\b`))
  for (const secret of [token, tab.options.cookie.split('=')[1]]) expect(stored).not.toContain(secret)
  expect(request.browser).not.toBe(tab.browser.hash)
})

it('keeps the browser out of a person’s download, and deletes it with them', async () => {
  const ana = await aMember('Ana')
  const tab = aTab(await anEvent())
  const code = await tab.askForCode()
  expect(JSON.stringify(valued(await getOwnData(ana)))).not.toContain((await latestRequest()).browser)

  valued(await deleteOwnAccount(ana, { email, words: false }))
  expect([await tab.state(), await tab.enter(code)]).toEqual([null, 'code-ended'])
})

it('forgets the browser with its unconfirmed request', async () => {
  const tab = aTab(await anEvent())
  await tab.askForCode()
  await passMinutes(7 * 24 * 60 + 1)

  await purgeExpiredData()
  expect(await tab.state()).toBeNull()
})
