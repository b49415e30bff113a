import { expect, it, onTestFinished } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { getBoard } from '#domains/board/queries'
import { editEvent } from '#domains/events/edit/commands'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { saveVenue } from '#domains/events/venue/venue'
import { importFile } from '#domains/import/run/commands'
import { publishNotes } from '#domains/notes/editing/commands'
import { mendAllSecretLinks } from '#domains/notes/mend-secret-links'
import { createEntry } from '#domains/resources/library/commands-library-pages'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { aCommand, accepted, stranger } from '#tests/integration/support/board'
import { anEntry } from '#tests/integration/support/organize-commands-library'
import { anEvent, aPerson, linkOf } from '#tests/support/community/factories'
import { uploadOf } from '#tests/support/text/imports'

const oldSite = 'https://old.example.org'

function rememberOldDomain(): void {
  const before = env()
  setEnv({ ...before, earlierDomains: ['old.example.org'] })
  onTestFinished(() => setEnv(before))
}

/** Ana's link for the next event. `signature` is the part that makes it work. */
async function aPersonalLink(site = env().siteUrl) {
  const [next, ana] = [await anEvent(), await aPerson('Ana')]
  const rsvp = await db().rsvp.create({
    data: { id: newId(), eventId: next.id, personId: ana.id, status: 'going', queuedAt: new Date() },
  })
  const token = linkOf(next, rsvp.id, ana.email)
  // Its longest run of letters and digits, since Markdown spells the signs in several ways.
  const [signature = token] = token
    .slice(-33)
    .split(/[_-]/)
    .toSorted((a, b) => b.length - a.length)
  return { next, link: `${site}/rsvp/${token}`, signature, publicUrl: `${env().siteUrl}/events/${next.slug}` }
}

async function tablesWith(text: string): Promise<string[]> {
  const tables = await db().$queryRaw<{ name: string }[]>`
    SELECT tablename::text AS name FROM pg_tables WHERE schemaname = 'public' ORDER BY 1`
  const found = []
  for (const { name } of tables) {
    const rows = await db().$queryRawUnsafe<unknown[]>(`SELECT 1 FROM "${name}" t WHERE strpos(t::text, $1) > 0`, text)
    if (rows.length > 0) found.push(name)
  }
  return found
}

/** Types the link into each kind of text that others read. */
async function pasteEverywhere({ link, next }: Awaited<ReturnType<typeof aPersonalLink>>) {
  const { eventId, organizer, zora, rooms, send, close, notes } = await aRunningMeeting()
  await send({ type: 'propose', title: link, details: `[Sign up](${link})` }, zora)
  await send({ type: 'add-line', topicId: rooms, kind: 'link', text: link }, zora)
  await close()
  await send({ type: 'set-takeaway', text: `Use ${link}!` }, zora)

  const { markdown, revision } = await notes()
  accepted(await publishNotes(organizer, eventId, { markdown: `${markdown}\n${link}`, revision, slidesUrl: link }))
  accepted(await createEntry(organizer, { ...anEntry, description: link, markdown: `See ${link}` }, 'publish'))
  accepted(await editEvent(organizer, next.id, undefined, { summary: `RSVP at ${link}` }))
  await db().event.update({ where: { id: next.id }, data: { mode: 'in-person', place: 'The café' } })
  accepted(await saveVenue(organizer, { id: next.id, directions: `See ${link}` }))
  const message = { id: newId(), eventId: next.id, subject: 'Hello', markdown: link, going: true, intent: 'save' }
  accepted(await saveOrSendMessage(organizer, messageBody.parse(message)))
  return { eventId, notes }
}

const everywhere = ['Entry', 'Event', 'GuestMessage', 'Line', 'Notes', 'TextVersion', 'Topic', 'Venue']

it('stores the event’s public address wherever a personal link is pasted', async () => {
  const personal = await aPersonalLink()
  await pasteEverywhere(personal)

  expect(await tablesWith(personal.signature)).toEqual([])
  expect(await tablesWith(personal.publicUrl)).toEqual(expect.arrayContaining(everywhere))
})

it('keeps the code of a room’s link only in a message, also when it mends stored texts', async () => {
  const publicUrl = `${env().siteUrl}/b/ABC234?table=2`
  const link = `${publicUrl}#KXM7PQ2WZ9`
  await pasteEverywhere({ ...(await aPersonalLink()), link })
  expect(await tablesWith('KXM7PQ2WZ9')).toEqual(['GuestMessage'])
  expect(await tablesWith(publicUrl)).toEqual(expect.arrayContaining(everywhere))

  await db().line.updateMany({ data: { text: link } })
  await mendAllSecretLinks()
  expect(await tablesWith('KXM7PQ2WZ9')).toEqual(['GuestMessage'])
})

it('mends stored texts, once their domain is known as an earlier one', async () => {
  const personal = await aPersonalLink(oldSite)
  const { eventId, notes } = await pasteEverywhere(personal)
  await mendAllSecretLinks()
  expect(await tablesWith(personal.signature)).toEqual(expect.arrayContaining(everywhere))
  const { revision } = await notes()

  rememberOldDomain()
  await mendAllSecretLinks()
  expect(await tablesWith(personal.signature)).toEqual([])
  expect(await notes()).toMatchObject({ revision, slidesUrl: personal.publicUrl })
  expect(accepted(await getBoard(stranger, eventId)).topics.map(({ title }) => title)).toContain(personal.publicUrl)
})

it('gives away no draft’s address, and takes a repeated command once', async () => {
  const { link, next } = await aPersonalLink()
  await db().event.update({ where: { id: next.id }, data: { status: 'draft' } })
  const { eventId, zora } = await aRunningMeeting()
  const command = aCommand({ type: 'propose', title: link })
  for (const _press of [1, 2]) accepted(await runBoardCommand(zora.claim, eventId, command))

  expect(await db().topic.findMany({ where: { title: { startsWith: 'http' } } })).toMatchObject([
    { title: `${env().siteUrl}/` },
  ])
})

it('mends what an import brings', async () => {
  const { link, signature, publicUrl } = await aPersonalLink(oldSite)
  const { organizer } = await aRunningMeeting()
  rememberOldDomain()
  const files = { '2025-03-04-notes.md': `# Meeting notes\n\n## Rooms\n\n- [Sign up](${link}) early.\n` }
  accepted(await importFile(organizer, uploadOf(files), { timeZone: 'UTC' }))

  expect(await tablesWith(signature)).toEqual([])
  expect(await tablesWith(publicUrl)).toContain('Notes')
})
