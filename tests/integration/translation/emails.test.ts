import ical from 'ical.js'
import { Pool } from 'pg'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { importFile } from '#lib/import/commands'
import { defaultLanguage, setSiteLanguage, testLanguage } from '#lib/language'
import { getLocalMail } from '#lib/mail/queries'
import { getOpenActions } from '#lib/notes/action-items'
import { publishNotes, startNotes } from '#lib/notes/commands'
import { seedEmptySite, seedSample } from '#lib/sample/seed'
import { aClosedMeeting } from '#tests/support/closed-meeting'
import { aCommunity, exported } from '#tests/support/community'
import { databaseUrl, resetDatabase } from '#tests/support/database'
import { everyMail, sendMail } from '#tests/support/every-mail'
import { day, fromNow, hour, valued } from '#tests/support/factories'
import { englishWordsIn, Findings, textsOfHtml } from '#tests/support/find-english'
import { makeContentGreek } from '#tests/support/greek-content'
import { uploadOf } from '#tests/support/imports'
import { deliver, type Message } from '#tests/support/mails'
import { makeWorld } from '#tests/support/roles/world'
import { switchLanguage } from '#tests/support/switch-language'

afterEach(() => setSiteLanguage(defaultLanguage))

/** Sends every kind of email, about content in Greek. */
async function sendEveryMail(): Promise<{ kind: string; mail: Message }[]> {
  const client = new Pool({ connectionString: databaseUrl, max: 1 })
  onTestFinished(() => client.end())
  const site = { client, base: env().siteUrl, secret: 'no one signs in', instance: 'test' }
  const world = await makeWorld(site)
  const kinds = new Map<string, string>()
  for (const [kind, make] of Object.entries(everyMail))
    for (const due of await make({ site, world })) kinds.set(await sendMail(site, kind, due), kind)
  await makeContentGreek(databaseUrl)
  await deliver()
  const mails = await getLocalMail()
  return [...kinds].map(([id, kind]) => {
    const mail = mails.find((one) => one.id === id)
    if (!mail) throw new Error(`The email ${kind} was not sent.`)
    return { kind, mail }
  })
}

function textsOfCalendar(part: InstanceType<typeof ical.Component>): string[] {
  const own = ['name', 'x-wr-calname', 'summary', 'description', 'location', 'comment'].flatMap((name) =>
    String(part.getFirstPropertyValue(name) ?? '').split('\n'),
  )
  return [...own, ...part.getAllSubcomponents().flatMap(textsOfCalendar)]
}

const calendarsOf = ({ attachments }: Message) =>
  attachments
    .filter(({ filename }) => filename.endsWith('.ics'))
    .map(({ content }) => ical.Component.fromString(content))

it('finds English in titles, labels and folded text, but not in addresses and names', () => {
  const html =
    '<title>Home</title><details><img alt="Cup">Šáʋé 5m RSVP, Quorum https://example.org/a ana@example.org</details>'
  expect(textsOfHtml(html).flatMap(englishWordsIn)).toEqual(['Home', 'Cup', 'm', 'RSVP'])
})

it('leaves no English in any email or its calendar file after a switch', async () => {
  // The setup opens boards over HTTP. No server runs here, and no email needs them.
  const fetching = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response())
  onTestFinished(() => fetching.mockRestore())
  await seedEmptySite('Tea Club')
  // In English first, to catch texts that are cached in the language of their first use.
  await sendEveryMail()
  await switchLanguage(testLanguage)
  const sent = await sendEveryMail()
  const joinCodes = (await db().board.findMany()).flatMap(({ joinCode }) => joinCode ?? [])
  const findings = new Findings()
  for (const { kind, mail } of sent) {
    findings.addEnglish(kind, [mail.subject, ...textsOfHtml(mail.html), ...mail.text.split('\n')], joinCodes)
    findings.addEnglish(`${kind}, calendar file`, calendarsOf(mail).flatMap(textsOfCalendar), joinCodes)
  }
  expect(sent.flatMap(({ mail }) => calendarsOf(mail)).length).toBeGreaterThan(3)
  expect(findings.list()).toEqual([])
}, 120_000)

it.each([
  ['a small community', aCommunity],
  ['the sample', seedSample],
])(
  'leaves no English on the exported pages of %s after a switch',
  async (_name, create) => {
    await create()
    await makeContentGreek(databaseUrl)
    await exported()
    await switchLanguage(testLanguage)
    const pages = [...(await exported())].filter(([path]) => path.endsWith('.html'))
    const findings = new Findings()
    for (const [path, html] of pages) findings.addEnglish(path, textsOfHtml(String(html)))
    expect(pages.length).toBeGreaterThan(5)
    expect(findings.list()).toEqual([])
  },
  120_000,
)

it('keeps notes, topics and open actions through a switch to German and back, also if the notes are saved again', async () => {
  await seedEmptySite('Tea Club')
  const { eventId, organizer } = await aClosedMeeting()
  await db().event.update({ where: { id: eventId }, data: { startsAt: fromNow(-day), endsAt: fromNow(hour - day) } })
  valued(await startNotes(organizer, eventId))
  const publish = async (added = '') => {
    const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId } })
    valued(await publishNotes(organizer, eventId, { markdown: markdown + added, revision }))
  }
  const read = async () => ({
    notes: await db().notes.findMany({ select: { markdown: true, tree: true } }),
    topics: await db().notesTopic.findMany({ orderBy: { position: 'asc' } }),
    boardTopics: await db().topic.findMany({ orderBy: { id: 'asc' } }),
    actions: (await getOpenActions(organizer)).map(({ text }) => text),
  })
  await publish('\n\n## Queues\n\n### Actions\n\n- Measure it\n- [x] Book the room')
  const before = await read()
  expect(before).toMatchObject({ topics: { length: 2 }, actions: ['Measure it'] })
  for (const language of ['de-DE', defaultLanguage] as const) {
    await switchLanguage(language)
    expect(await read(), language).toEqual(before)
    await publish()
    expect(await read(), `saved in ${language}`).toEqual(before)
  }
})

it('keeps the language through an export and its import', async () => {
  await aCommunity()
  await switchLanguage('de-DE')
  const files = await exported()
  await resetDatabase()
  await seedEmptySite('A new site')
  expect(await db().site.findFirstOrThrow()).toMatchObject({ language: defaultLanguage })
  valued(await importFile(null, uploadOf(Object.fromEntries(files)), {}))
  expect(await db().site.findFirstOrThrow()).toMatchObject({ language: 'de-DE' })
})
