import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, inject, it, onTestFinished } from 'vitest'
import { seedEmptySite } from '#domains/sample/seed'
import { mailTemplates } from '#domains/wire'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { copyOfDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { sendEveryMail } from '#tests/integration/support/send-every-mail'
import { installClock, setClock } from '#tests/season/clock'
import { meetingRow } from '#tests/support/community/meeting'

// The folder `texts` has every kind of email as people read it. To write it anew:
//   UPDATE_SNAPSHOT=all npm run check -- tests/integration/mail/texts.test.ts

const folder = join(import.meta.dirname, 'texts')

/** A morning eight days before the examples' event. Words such as "today" depend on the clock, and no mask would cover them. */
const now = Date.parse('2099-07-01T16:00:00Z')

const month = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*'
const masks: [RegExp, string][] = [
  [/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, '<id>'],
  [/<id>(?:\.(?:<id>|[\w%~-]+))+/g, '<token>'],
  [/chat-[\da-f]{8}/g, '<slug>'],
  [/\b\d{6}\b/g, '<code>'],
  [new RegExp(`(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*, )?${month} \\d\\d?(?:, \\d{4})?`, 'g'), '<date>'],
  [/\b\d\d?:\d\d(?:\s[AP]M)?/g, '<time>'],
]

function masked(text: string): string {
  const withoutPort = text.replaceAll(env().siteUrl, 'https://example.org')
  return masks.reduce((result, [pattern, mask]) => result.replace(pattern, mask), withoutPort)
}

/** The examples' own names only mark rows for other tests. */
async function giveReadableNames(): Promise<void> {
  await db().event.updateMany({ data: { title: 'Coffee Chat #4' } })
  await db().organizerInvite.updateMany({ data: { title: 'Coffee Chat #4' } })
  await db().series.updateMany({ data: { title: 'Coffee Chat #1' } })
  await db().person.updateMany({ data: { name: 'Ana' } })
  await db().offer.updateMany({ data: { name: 'Bo' } })
}

/** Many examples start together, so their random ids would decide a list's order, and which event was "last time". */
async function separateStarts(): Promise<void> {
  const { startsAt } = meetingRow({})
  await db().event.updateMany({ where: { startsAt, mode: 'hybrid' }, data: { startsAt: new Date(+startsAt + 1) } })
  await db().event.updateMany({ where: { startsAt, status: 'cancelled' }, data: { startsAt: new Date(+startsAt + 2) } })

  const withNotes = await db().event.findFirstOrThrow({ where: { notes: { status: 'published' } } })
  await db().event.update({ where: { id: withNotes.id }, data: { startsAt: new Date(+withNotes.startsAt + 1) } })
}

it('has the subject and plain text of every email in a file', async () => {
  const url = await copyOfDatabase(inject('database').template)
  onTestFinished(await installClock(url))
  await switchDatabase(url)
  await setClock(now)
  await seedEmptySite('Tea Club')

  const mails = await sendEveryMail(() => giveReadableNames().then(separateStarts))
  const sent = mails.map((one) => ({ ...one, file: [one.kind, one.variant, 'txt'].filter(Boolean).join('.') }))
  const files = sent.map(({ file }) => file)
  expect(new Set(sent.map(({ kind }) => kind))).toEqual(new Set(Object.keys(mailTemplates)))
  expect(files, 'each variant needs its own name').toEqual([...new Set(files)])

  const saved = readdirSync(folder).filter((file) => file.endsWith('.txt'))
  expect
    .soft(
      saved.filter((file) => !files.includes(file)),
      'delete these files of no email',
    )
    .toEqual([])

  for (const { file, mail } of sent)
    await expect
      .soft(masked(`Subject: ${mail.subject}\n\n${mail.text.trimEnd()}\n`))
      .toMatchFileSnapshot(join(folder, file), `${file}, which UPDATE_SNAPSHOT=all writes`)
})
