import ical from 'ical.js'
import { afterEach, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { getOpenActions } from '#domains/notes/action-items/action-items'
import { startNotes } from '#domains/notes/editing/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { defaultLanguage, setSiteLanguage, testLanguage } from '#lib/language'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { exported } from '#tests/integration/support/community'
import { openCommunity, openSample } from '#tests/integration/support/filled-sites'
import type { Message } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { sendEveryMail } from '#tests/integration/support/send-every-mail'
import { day, fromNow, hour, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { uploadOf } from '#tests/support/text/imports'
import { englishWordsIn, Findings, textsOfHtml } from '#tests/support/translation/find-english'
import { makeContentGreek } from '#tests/support/translation/greek-content'
import { switchLanguage } from '#tests/support/translation/switch-language'

afterEach(() => setSiteLanguage(defaultLanguage))

const sendEveryMailInGreek = () => sendEveryMail(() => makeContentGreek(env().databaseUrl))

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
  await seedEmptySite('Tea Club')
  // In English first, to catch texts that are cached in the language of their first use.
  await sendEveryMailInGreek()
  await switchLanguage(testLanguage)
  const sent = await sendEveryMailInGreek()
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
  ['a small community', openCommunity],
  ['the sample', openSample],
])(
  'leaves no English on the exported pages of %s after a switch',
  async (_name, open) => {
    await open()
    await makeContentGreek(env().databaseUrl)
    // Tags no longer match their keys, and a switch of language updates the resources that notes name.
    await db().$executeRaw`ALTER TABLE "Resource" DISABLE TRIGGER tag_updates`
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
    valued(await publishAndSendNow(organizer, eventId, { markdown: markdown + added, revision }))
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
  await openCommunity()
  await switchLanguage('de-DE')
  const files = await exported()
  await resetDatabase(env().databaseUrl)
  await seedEmptySite('A new site')
  expect(await db().site.findFirstOrThrow()).toMatchObject({ language: defaultLanguage })
  valued(await importFile(null, uploadOf(Object.fromEntries(files)), {}))
  expect(await db().site.findFirstOrThrow()).toMatchObject({ language: 'de-DE' })
})
