import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { anEvent, aRequest } from '#tests/support/factories'
import { deliver, mailbox, outbox } from '#tests/support/mails'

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
