import { Pool } from 'pg'
import { onTestFinished, vi } from 'vitest'
import { getLocalMail } from '#domains/mail/queries'
import { env } from '#lib/env'
import { everyMail, sendMail } from '#tests/support/mail/every-mail'
import { makeWorld } from '#tests/support/roles/world'
import { deliver, type Message } from './mails.ts'

type SentMail = { kind: string; variant: string | undefined; mail: Message }

/** Sends every kind of email. `prepare` can change what they are about, before they are rendered. */
export async function sendEveryMail(prepare?: () => Promise<unknown>): Promise<SentMail[]> {
  // The setup opens boards over HTTP. No server runs here, and no email needs them.
  const fetching = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response())
  onTestFinished(() => fetching.mockRestore())

  const client = new Pool({ connectionString: env().databaseUrl, max: 1 })
  // `end` resolves before the connection has closed, so dropping the test's database can still cut it.
  client.on('error', () => undefined)
  onTestFinished(() => client.end())
  const site = { client, base: env().siteUrl, secret: 'no one signs in', instance: 'test' }
  const world = await makeWorld(site)
  const kinds = new Map<string, Omit<SentMail, 'mail'>>()
  for (const [kind, make] of Object.entries(everyMail))
    for (const due of await make({ site, world }))
      kinds.set(await sendMail(site, kind, due), { kind, variant: due.variant })
  await prepare?.()
  await deliver()
  const mails = await getLocalMail()
  return [...kinds].map(([id, { kind, variant }]) => {
    const mail = mails.find((one) => one.id === id)
    if (!mail) throw new Error(`The email ${kind} was not sent.`)
    return { kind, variant, mail }
  })
}
