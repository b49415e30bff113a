import { expect, it, onTestFinished } from 'vitest'
import { isPermanentFailure, toMailFailure } from '#domains/mail/rules-delivery-failures'
import { closeTransport, deliverMail } from '#domains/mail/transport'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { anEvent, aRequest } from '#tests/support/community/factories'
import { startSmtp } from '#tests/support/mail/smtp'

it('shows the header fields of a message in the local mailbox', async () => {
  await db().site.create({ data: { name: 'Tea Chat', tagline: '', frequency: '', timeZone: 'UTC' } })
  await aRequest(await anEvent(), 'ana@example.org')
  await deliver()
  const [{ id } = { id: '' }] = await outbox('rsvp-request')
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.headers).toEqual({
    From: 'Tea Chat <quorum@example.org>',
    To: 'ana@example.org',
    Subject: mail?.subject,
    'Message-ID': `<${id}@127.0.0.1>`,
    'Auto-Submitted': 'auto-generated',
  })
})

async function aMailServer() {
  const [smtp, before] = [await startSmtp(), env()]
  setEnv({ ...before, mailUrl: smtp.url })
  onTestFinished(async () => {
    closeTransport()
    setEnv(before)
    await smtp.close()
  })
  return smtp
}

it('keeps a subject that looks like an encoded word as it was typed', async () => {
  const { messages } = await aMailServer()
  const subject = 'You’re invited: =?utf-8?q?Hi?= and a title that is too long for one encoded word'
  await deliverMail('a', 'ana@example.org', { subject, text: 'Hi', html: 'Hi' })
  const words = [...messages.join().matchAll(/=\?UTF-8\?B\?(.*?)\?=/g)]
  expect(words.map(([, word = '']) => Buffer.from(word, 'base64')).join('')).toBe(subject)
})

it('gives up at once on an address that is not one', async () => {
  const { messages } = await aMailServer()
  const error = await deliverMail('a', 'ana@exam ple.org', { subject: 'Hi', text: 'Hi', html: 'Hi' }).catch(
    (thrown) => thrown,
  )
  expect([messages, isPermanentFailure(error)]).toEqual([[], true])
  expect(toMailFailure(error, 'MAIL_URL').lastError).toMatch(/address/)
})
