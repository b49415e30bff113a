import { expect, it } from 'vitest'
import { announcementMail } from '#domains/events/invitations/mail'
import { renderMail } from '#domains/mail/render-html-and-text'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { notesMailBlocks } from '#domains/notes/emails/mail-requested-notes'
import { readEventWithNotes } from '#domains/notes/store'
import { getWikiLinkPath } from '#domains/resources/mentions/queries'
import { db, transaction } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { anEvent, day, fromNow, hour } from '#tests/support/community/factories'

/** An event called "Coffee chat" that ended so many days ago, with these published notes. */
async function aChat(days: number, markdown: string) {
  const [date, endsAt] = [
    fromNow(-days * day)
      .toISOString()
      .slice(0, 10),
    fromNow(-days * day),
  ]
  const event = await anEvent({ title: 'Coffee chat', date, startsAt: fromNow(-days * day - hour), endsAt })
  await transaction((tx) =>
    upsertManyNotes(tx, [{ eventId: event.id, text: renderMarkdownOrThrow(markdown), publishedAt: endsAt }]),
  )
  return event
}

const lastTimeIn = ({ text }: { text: string }) => new URL(/last time \((\S+)\)/.exec(text)?.[1] ?? '')

it('links emailed notes to what their page links to', async () => {
  const earlier = await aChat(9, '## Clocks')
  const event = await aChat(1, 'As we said [[Coffee chat|last time]].')
  const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes ?? expect.unreachable()
  const mail = renderMail('Notes', { name: 'Tea', contactEmail: null }, await notesMailBlocks(event, notes, 'h12'), '')
  expect(lastTimeIn(mail).pathname).toBe(`/notes/${earlier.slug}`)
})

it('links an invitation to what the event’s page links to, after something else has taken the name', async () => {
  const earlier = await aChat(9, '## Clocks')
  const { markdown: summary, tree } = renderMarkdownOrThrow('As we said [[Coffee chat|last time]].')
  const event = await anEvent({ title: 'Clocks again', summary, summaryTree: asPrismaJson(tree) })
  await aChat(1, '## Raft')
  const { searchParams } = lastTimeIn(await announcementMail(event, null, []))
  const path = await getWikiLinkPath(searchParams.get('to') ?? '', searchParams.get('event') ?? '')
  expect(path).toBe(`/notes/${earlier.slug}`)
})

it('emails requested notes with their cover, each takeaway once, and the recording', async () => {
  const event = await aChat(1, '## Clocks\n\n- They **drift**.\n\n### Takeaways\n\n- Use a counter')
  await db().notes.updateMany({ data: { recordingUrl: 'https://video.example.org/4' } })
  const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes ?? expect.unreachable()

  const mail = renderMail('Notes', { name: 'Tea', contactEmail: null }, await notesMailBlocks(event, notes, 'h12'), '')
  expect(mail.html).toContain('<strong>drift</strong>')
  expect(mail.html).toContain(`/covers/${event.id}"`)
  expect(mail.text.match(/Use a counter/g)).toHaveLength(1)
  expect(mail.text).toContain('Watch the recording:\nhttps://video.example.org/4')
})

it('emails the takeaways of the whole event above the topics, not right below those of the last topic', async () => {
  const parts = ['We had tea.', '## Clocks', '### Takeaways', '- Use a counter', '## Takeaways', '- Come again']
  const event = await aChat(1, parts.join('\n\n'))
  const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes ?? expect.unreachable()

  const mail = renderMail('Notes', { name: 'Tea', contactEmail: null }, await notesMailBlocks(event, notes, 'h12'), '')
  const inOrder = ['We had tea', 'Takeaways', 'Come again', 'Clocks', 'Takeaways', 'Use a counter', 'Want to share']
  expect(mail.text.match(new RegExp(inOrder.join('|'), 'g'))).toEqual(inOrder)
})
