import sharp from 'sharp'
import { expect, it } from 'vitest'
import { getEvent } from '#domains/events/pages/queries'
import { getPicture } from '#domains/events/pictures/queries'
import { autosaveText, uploadPicture } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, shareNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import type { TextRef } from '#domains/notes/editing/rules'
import { textRefOfLibraryPage } from '#domains/notes/editing/view-library-page-ref'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { notesBody } from '#domains/notes/schema'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { createEntry, saveEntry } from '#domains/resources/library/commands-library-pages'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { pictureIdOf, pictureMarkdown } from '#lib/markdown/links'
import { aMeeting } from '#tests/integration/support/closed-meeting'
import { stopSharing } from '#tests/integration/support/notes'
import { anEntry } from '#tests/integration/support/organize-commands-library'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const png = Uint8Array.from(
  await sharp({ create: { width: 60, height: 40, channels: 3, background: 'red' } })
    .png()
    .toBuffer(),
)

async function anUpload(actor: Actor, ref: TextRef) {
  const url = valued(await uploadPicture(actor, ref, png))
  const isSeenBy = async (reader: Actor) => (await getPicture(reader, pictureIdOf(url), 'small')) !== null
  return { url, markdown: pictureMarkdown({ url, alt: 'Red' }), isSeenBy }
}

async function someNotes() {
  const meeting = await aMeeting()
  valued(await startNotes(meeting.organizer, meeting.eventId))
  return { ...meeting, ref: { textKind: 'notes', textId: meeting.eventId } as const }
}

it('shows a picture in a draft to its note-taker, but not to those of other events, nor once its event is unpublished', async () => {
  const { eventId, ref } = await someNotes()
  const [nora, other] = [await aMember('Nora'), await aMember('Other')]
  await db().eventRole.create({ data: { eventId, personId: nora.id, role: 'note-taker' } })
  await db().eventRole.create({ data: { eventId: (await anEvent()).id, personId: other.id, role: 'note-taker' } })
  const { markdown, isSeenBy } = await anUpload(nora, ref)
  expect(await isSeenBy(nora)).toBe(true)
  valued(await saveNotes(nora, eventId, { markdown, revision: 0 }))
  expect([await isSeenBy(nora), await isSeenBy(other), await isSeenBy(visitor)]).toEqual([true, false, false])
  await db().event.update({ where: { id: eventId }, data: { status: 'draft' } })
  expect(await isSeenBy(nora)).toBe(false)
})

it('shows the pictures of shared notes to anyone who has their address, without making them public', async () => {
  const { eventId, ref, organizer } = await someNotes()
  const [inText, photo, cut] = [
    await anUpload(organizer, ref),
    await anUpload(organizer, ref),
    await anUpload(organizer, ref),
  ]
  const seen = () => Promise.all([inText, photo, cut].map(({ isSeenBy }) => isSeenBy(visitor)))
  valued(await saveNotes(organizer, eventId, { markdown: cut.markdown, revision: 0 }))

  const photos = [{ url: photo.url, alt: '' }]
  valued(await shareNotes(organizer, eventId, { markdown: inText.markdown, photos, revision: 1 }))
  expect(await seen()).toEqual([true, true, false])
  expect(await getPicture(visitor, pictureIdOf(photo.url), 'large')).toMatchObject({ isPublic: false })

  valued(await stopSharing(organizer, eventId))
  expect(await seen()).toEqual([false, false, false])
})

it.each(['text', 'photos'])(
  'shows a picture in the %s of notes to everyone only while they are published',
  async (place) => {
    const { eventId, ref, organizer, moderator, member } = await someNotes()
    const other = await aMember('Other')
    await db().eventModerator.create({ data: { eventId: (await anEvent()).id, personId: other.id } })
    const { url, markdown, isSeenBy } = await anUpload(moderator, ref)
    const seen = () => Promise.all([visitor, member, other, moderator, organizer].map(isSeenBy))
    expect(await Promise.all([visitor, member, moderator].map(isSeenBy))).toEqual([false, false, true])
    const input = place === 'text' ? { markdown } : { markdown: 'Words', photos: [{ url, alt: 'Red' }] }
    valued(await saveNotes(moderator, eventId, { ...input, revision: 0 }))
    expect(await seen()).toEqual([false, false, false, true, true])
    valued(await publishNotes(organizer, eventId, { ...input, revision: 1 }))
    expect(await seen()).toEqual([true, true, true, true, true])
    await db().event.update({ where: { id: eventId }, data: { status: 'draft' } })
    expect(await isSeenBy(visitor)).toBe(false)
    await db().event.update({ where: { id: eventId }, data: { status: 'published' } })
    valued(await unpublishNotes(organizer, eventId, null))
    expect(await isSeenBy(visitor)).toBe(false)
  },
)

it('keeps a picture private that only a version or an autosave of a published page has', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [removed, typed] = [
    await anUpload(olga, textRefOfLibraryPage('new')),
    await anUpload(olga, textRefOfLibraryPage('new')),
  ]
  const { id } = valued(await createEntry(olga, { ...anEntry, markdown: removed.markdown }, 'publish'))
  expect(await removed.isSeenBy(visitor)).toBe(true)
  valued(await saveEntry(olga, { id, revision: 0 }, anEntry, 'save'))
  valued(await autosaveText(olga, textRefOfLibraryPage(id), { formId: newId(), revision: 1, markdown: typed.markdown }))
  for (const { isSeenBy } of [removed, typed])
    expect([await isSeenBy(visitor), await isSeenBy(olga)]).toEqual([false, true])
})

it('shows a picture in a summary once its event is published', async () => {
  const { markdown: summary, isSeenBy } = await anUpload(await aMember('Olga', 'organizer'), { textKind: 'other' })
  const { id } = await anEvent({ status: 'draft', summary })
  expect(await isSeenBy(visitor)).toBe(false)
  await db().event.update({ where: { id }, data: { status: 'published' } })
  expect(await isSeenBy(visitor)).toBe(true)
})

it('cleans up only pictures that no text, version or autosave has', async () => {
  const { eventId, ref, organizer } = await someNotes()
  const upload = () => anUpload(organizer, ref)
  const [former, text, photo, typed, page, summary] = [
    await upload(),
    await upload(),
    await upload(),
    await upload(),
    await upload(),
    await upload(),
  ]
  await upload()
  valued(await saveNotes(organizer, eventId, { markdown: former.markdown, revision: 0 }))
  valued(
    await saveNotes(organizer, eventId, {
      markdown: text.markdown,
      photos: [{ url: photo.url, alt: '' }],
      revision: 1,
    }),
  )
  valued(await autosaveText(organizer, ref, { formId: newId(), revision: 2, markdown: typed.markdown }))
  valued(await createEntry(organizer, { ...anEntry, markdown: page.markdown }, 'draft'))
  await anEvent({ summary: summary.markdown })
  const left = async () => {
    await db().picture.updateMany({ data: { createdAt: new Date(0) } })
    await purgeExpiredData()
    return (await db().picture.findMany({ select: { id: true } })).map(({ id }) => id).sort()
  }
  const ids = (...pictures: { url: string }[]) => pictures.map(({ url }) => pictureIdOf(url)).sort()
  expect(await left()).toEqual(ids(former, text, photo, typed, page, summary))
  await db().event.delete({ where: { id: eventId } })
  await db().textVersion.deleteMany()
  expect(await left()).toEqual(ids(page, summary))
})

it('refuses uploads from others, and files that are no pictures', async () => {
  const { ref, moderator, member } = await someNotes()
  expect(codeOf(await uploadPicture(member, ref, png))).toBe('not-your-notes')
  for (const other of [textRefOfLibraryPage('new'), { textKind: 'other' } as const])
    expect(codeOf(await uploadPicture(moderator, other, png))).toBe('organizers-only')
  expect(codeOf(await uploadPicture(moderator, ref, new TextEncoder().encode('<svg/>')))).toBe('not-a-picture')
  expect(await db().picture.count()).toBe(0)
})

it('publishes photos, recording, slides and the number who came, and keeps those that a save leaves out', async () => {
  const { eventId, slug, ref, organizer } = await someNotes()
  const photo = { url: (await anUpload(organizer, ref)).url, alt: 'Red' }
  const links = { recordingUrl: 'https://example.org/video', slidesUrl: 'https://example.org/slides' }
  const form = (revision: number, fields: object) => notesBody.parse({ markdown: '## Clocks', revision, ...fields })
  valued(await saveNotes(organizer, eventId, form(0, { ...links, came: '14', photos: [photo, photo] })))
  expect((await getEvent(visitor, slug))?.came).toBeNull()
  expect(valued(await getNotesForEditor(organizer, eventId)).recap).toBeNull()

  valued(await publishNotes(organizer, eventId, form(1, { slidesUrl: '' })))
  const photos = [{ ...photo, width: 60, height: 40 }]
  expect((await getNotes(visitor, slug))?.extras).toEqual({ ...links, slidesUrl: null, came: 14, photos })
  expect((await getEvent(visitor, slug))?.came).toBe(14)
  expect(valued(await getNotesForEditor(organizer, eventId)).recap).toMatch(/the 14 people.*• Clocks/s)

  const gone = form(2, { photos: [{ url: `/pictures/${newId()}`, alt: '' }] })
  expect(codeOf(await saveNotes(organizer, eventId, gone))).toBe('no-such-picture')
})
