import { afterEach, beforeEach, expect, it } from 'vitest'
import { resendFailedMails, resendMail, sendTestMail } from '#domains/mail/commands'
import { getDeliveryStatus, getFailedMails, getMailCounts, getMailSenderSetup } from '#domains/mail/queries'
import { requestSignIn } from '#domains/people/commands'
import { submitOffer } from '#domains/people/offers/commands'
import { replyToOfferByEmail } from '#domains/people/offers/commands-manage-offers'
import { offerBody } from '#domains/people/offers/schema'
import { getOwnData } from '#domains/privacy/queries'
import { workers } from '#domains/wire'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { singleton } from '#lib/singleton'
import { deliver, jobs, outbox } from '#tests/integration/support/mails'
import { aMember, anEvent, aRequest, codeOf, fromNow, valued } from '#tests/support/community/factories'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted')

const local = env()
const mailTransport = singleton('mail-transport')
let smtp: SmtpServer
let olga: Member

beforeEach(async () => {
  smtp = await startSmtp()
  setEnv({ ...local, mailUrl: smtp.url, mailFrom: 'Coffee <Hello@Meet.Example.org>' })
  olga = await aMember('Olga', 'organizer')
})

afterEach(async () => {
  setEnv(local)
  mailTransport.value = undefined
  await smtp.close()
})

const anOffer = offerBody.parse({ kind: 'volunteer', name: 'Ana', email: 'ana@example.org', help: 'With the clock.' })

const send = (mailId: string) => workers['send-mail']({ mailId }, { attempt: 1, last: true })

/** Creates a mail that the server rejected at the last attempt, and makes the server accept mails from now on. */
async function aFailedMail(): Promise<string> {
  await aRequest(await anEvent(), 'ana@example.org')
  const usual = { ...smtp.replies }
  smtp.replies.recipient = '550 5.7.1 <ana@example.org> see https://example.org/why'
  const [mail] = await outbox('rsvp-request')
  await send(mail?.id ?? '')
  Object.assign(smtp.replies, usual)
  return mail?.id ?? ''
}

it("shows the server's reason for a failed mail, without addresses and links", async () => {
  await aFailedMail()
  const [failed] = valued(await getFailedMails(olga)).mails
  expect(failed).toMatchObject({
    mayResend: true,
    lastError: expect.stringContaining('550 5.7.1 (address) see (link)'),
  })
})

it('shows the reason from its columns, and keeps them out of the list and of a person’s data', async () => {
  const id = await aFailedMail()
  const { lastError, failedAt } = await db().outgoingMail.findUniqueOrThrow({ where: { id } })
  await db().outgoingMail.update({ where: { id }, data: { recipient: olga.email, lastError: 'Older words.' } })

  const listed = { id, kind: 'rsvp-request', recipient: olga.email, failedAt, lastError, mayResend: true }
  expect(valued(await getFailedMails(olga)).mails).toEqual([listed])
  expect(valued(await getDeliveryStatus(olga, id))).toMatchObject({ lastError })

  const { mailsToYou } = valued(await getOwnData(olga))
  expect(mailsToYou).toContainEqual(expect.objectContaining({ lastError }))
  expect(JSON.stringify(mailsToYou)).not.toContain('errorCause')
})

it('lists failed mails in pages, latest first', async () => {
  const minute = 60_000
  const mail = { kind: 'rsvp-request', payload: {} }
  const rows = Array.from({ length: 60 }, (_, at) => ({
    ...mail,
    id: newId(),
    recipient: `m${at}@example.org`,
    failedAt: fromNow(-at * minute),
  }))
  await db().outgoingMail.createMany({
    data: [...rows.toReversed(), { ...mail, id: newId(), recipient: 'fine@example.org' }],
  })
  const pages = await Promise.all([1, 2, 9].map(async (page) => valued(await getFailedMails(olga, page))))
  expect(pages.map(({ page, pages: count }) => [page, count])).toEqual([
    [1, 2],
    [2, 2],
    [2, 2],
  ])
  const names = (from: number, to: number) => rows.slice(from, to).map(({ recipient }) => recipient)
  expect(pages.map(({ mails }) => mails.map(({ recipient }) => recipient))).toEqual([
    names(0, 50),
    names(50, 60),
    names(50, 60),
  ])
})

it('resends a failed mail once, with the same Message-ID', async () => {
  const id = await aFailedMail()
  const before = (await jobs()).length
  const pressed = await Promise.all([1, 2, 3].map(() => resendMail(olga, id)))
  expect(pressed.map(codeOf)).toEqual(['ok', 'ok', 'ok'])
  expect(await db().auditEntry.count()).toBe(1)
  expect((await jobs()).length).toBe(before)
  expect(valued(await getDeliveryStatus(olga, id))).toMatchObject({ status: 'waiting' })
  await deliver()
  expect(smtp.messages).toHaveLength(1)
  expect(smtp.messages[0]).toContain(`<${id}@127.0.0.1>`)
  expect(valued(await getDeliveryStatus(olga, id))).toMatchObject({ status: 'sent', lastError: null })
  expect(codeOf(await resendMail(olga, id))).toBe('mail-sent')
  expect(valued(await getFailedMails(olga)).mails).toEqual([])
})

it('drops an outdated mail instead of resending it, and says so', async () => {
  const id = await aFailedMail()
  await db().event.updateMany({ data: { status: 'cancelled' } })
  valued(await resendMail(olga, id))
  await deliver()
  expect(smtp.messages).toEqual([])
  expect(valued(await getDeliveryStatus(olga, id))).toMatchObject({ status: 'dropped' })
  expect(codeOf(await resendMail(olga, id))).toBe('mail-dropped')
})

it('resends all failed mails once, except sign-in mails, outdated ones and those to dead addresses', async () => {
  const [event, canceled] = [await anEvent(), await anEvent()]
  for (const name of ['ana', 'bo', 'dead']) await aRequest(event, `${name}@example.org`)
  await aRequest(canceled, 'late@example.org')
  valued(await requestSignIn({ email: 'cleo@example.org' }, 'a browser'))
  await db().event.update({ where: { id: canceled.id }, data: { status: 'cancelled' } })
  await db().suppressedAddress.create({ data: { email: 'dead@example.org', reason: 'No such user.' } })
  await db().outgoingMail.updateMany({ data: { failedAt: new Date(), lastError: 'Refused.' } })
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  expect(valued(await getFailedMails(olga)).resendable).toBe(3)
  expect((await Promise.all([resendFailedMails(olga), resendFailedMails(olga)])).map(codeOf)).toEqual(['ok', 'ok'])
  expect([await jobs(), await db().auditEntry.count()]).toEqual([Array(3).fill('send-mail'), 1])
  await deliver()
  expect(smtp.messages.map((text) => /^To: (\w+)/m.exec(text)?.[1])).toEqual(['ana', 'bo'])
  expect(valued(await getFailedMails(olga))).toMatchObject({ resendable: 0, mails: { length: 2 } })
})

it('never resends a sign-in mail', async () => {
  valued(await requestSignIn({ email: 'ana@example.org' }, 'a browser'))
  const [mail] = await outbox('sign-in')
  await db().outgoingMail.updateMany({ data: { failedAt: new Date(), lastError: 'Refused.' } })
  expect(valued(await getFailedMails(olga)).mails).toMatchObject([{ mayResend: false }])
  expect(codeOf(await resendMail(olga, mail?.id ?? ''))).toBe('never-again')
  expect(await outbox('sign-in')).toMatchObject([{ failedAt: expect.any(Date) }])
})

it("sends test mails, three an hour, and shows the server's response", async () => {
  const { mailId } = valued(await sendTestMail(olga))
  expect(valued(await getDeliveryStatus(olga, mailId))).toMatchObject({
    status: 'waiting',
    recipient: 'olga@example.org',
  })
  await deliver()
  expect(valued(await getDeliveryStatus(olga, mailId))).toMatchObject({
    status: 'sent',
    response: expect.stringMatching(/^250/),
  })
  expect(smtp.messages[0]).toMatch(/^To: olga@example.org/im)

  const more = await Promise.all([1, 2, 3, 4].map(() => sendTestMail(olga)))
  expect(more.map(codeOf).sort()).toEqual(['ok', 'ok', 'too-many', 'too-many'])
  expect(await outbox('test')).toHaveLength(3)
})

it('shows why the server rejected a test mail', async () => {
  smtp.replies.message = '554 5.7.1 message has no SPF'
  const { mailId } = valued(await sendTestMail(olga))
  await expect(deliver()).rejects.toThrow('was not accepted')
  expect(valued(await getDeliveryStatus(olga, mailId))).toMatchObject({
    status: 'retrying',
    lastError: expect.stringContaining('has no SPF'),
  })
})

it.each([
  ['where the site has one', 'hello@example.org', 'hello@example.org'],
  ['where it has none', null, undefined],
])(
  'answers an offer with the reply address, and asks for a reply only with one, %s',
  async (_what, contactEmail, to) => {
    await db().site.create({ data: { name: 'Coffee', tagline: '', frequency: '', timeZone: 'UTC', contactEmail } })
    valued(await submitOffer(await aMember('Ana'), anOffer))
    const offer = await db().offer.findFirstOrThrow()
    valued(await replyToOfferByEmail(olga, { id: offer.id, text: 'Gladly.' }))
    await deliver()
    const sent = smtp.messages.find((text) => /^To: ana@example.org/im.test(text)) ?? ''
    const mail = sent.replace(/=\r?\n/g, '')
    expect(mail).toContain('Gladly.')
    expect(/^Reply-To: (.*)$/im.exec(mail)?.[1]).toBe(to)
    expect(/reply(?!-to)[^.]*/i.exec(mail)?.[0]).toBe(contactEmail ? 'Reply, or write to hello@example' : undefined)
  },
)

it("lists the DNS records for the sender's domain", async () => {
  const { from, host, records } = valued(await getMailSenderSetup(olga))
  expect({ from, host }).toEqual({ from: 'Hello@Meet.Example.org', host: '127.0.0.1' })
  expect(records.map(({ name }) => name)).toEqual([
    'meet.example.org',
    '(selector)._domainkey.meet.example.org',
    '_dmarc.meet.example.org',
  ])
})

it('is for organizers', async () => {
  const id = await aFailedMail()
  for (const actor of [visitor, await aMember('Mia')])
    for (const asked of [
      getDeliveryStatus(actor, id),
      getMailCounts(actor),
      getMailSenderSetup(actor),
      sendTestMail(actor),
      resendMail(actor, id),
    ])
      expect(codeOf(await asked)).toBe('organizers-only')
  expect(codeOf(await resendMail(olga, newId()))).toBe('no-such-mail')
  expect(codeOf(await getDeliveryStatus(olga, 'x'))).toBe('no-such-mail')
  expect(valued(await getMailCounts(olga))).toEqual([
    { kind: 'rsvp-request', sent: 0, failed: 1, dropped: 0, waiting: 0 },
  ])
})
