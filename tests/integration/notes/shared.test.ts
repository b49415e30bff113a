import { describe, expect, it } from 'vitest'
import { clearRehearsalNotes } from '#domains/board/write/rehearsal-notes'
import {
  publishNotes,
  saveNotes,
  saveNotesDraft,
  shareNotes,
  stopSharingNotes,
  unpublishNotes,
} from '#domains/notes/editing/commands'
import { emailNotes, sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getThankYouPreview } from '#domains/notes/emails/queries-preview'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { readersOnPage, stopSharing } from '#tests/integration/support/notes'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { aSmallGroup, morning, notesMailTo, readersAfter, takeaway } from './small-group.ts'

shareMovingClock(morning)

async function sharedNotes() {
  const group = await aSmallGroup()
  await group.write(shareNotes)
  const opens = async (key: string, slug = group.slug) => (await getNotes(visitor, slug, key)) !== null

  return { ...group, opens, firstKey: await group.key() }
}

describe('a stale page', () => {
  it('doesn’t end, with Unpublish, a link that was shared since', async () => {
    const { id, olga, write, key, opens } = await sharedNotes()
    await write(publishNotes)
    const seen = await readersOnPage(olga, id)
    valued(await unpublishNotes(olga, id, seen))
    await write(shareNotes)

    expect(codeOf(await unpublishNotes(olga, id, seen))).toBe('readers-changed')
    expect(await opens(await key())).toBe(true)
  })

  it.each([
    ['a newer link', shareNotes, 'shared'],
    ['published notes', publishNotes, 'published'],
  ])('doesn’t end %s with Stop sharing', async (_, button, visibility) => {
    const { id, olga, slug, write } = await sharedNotes()
    const seen = await readersOnPage(olga, id)
    for (const _twice of [1, 2]) valued(await stopSharingNotes(olga, id, seen))
    await write(button)

    expect(codeOf(await stopSharingNotes(olga, id, seen))).toBe('readers-changed')
    expect(await getNotes(olga, slug)).toMatchObject({ visibility })
  })

  it('still works after a correction of the text', async () => {
    const { id, olga, write, firstKey, opens } = await sharedNotes()
    const seen = await readersOnPage(olga, id)
    await write(saveNotes, { markdown: '## Calendars' })

    valued(await stopSharingNotes(olga, id, seen))
    expect(await opens(firstKey)).toBe(false)
  })
})

describe('the link', () => {
  it('opens the notes for anyone, with no right to edit, and no other key does', async () => {
    const { slug, ana, firstKey, opens } = await sharedNotes()
    const other = await anEvent()
    const { sharedAt, tree } = await db().notes.findFirstOrThrow()
    await db().notes.create({ data: { eventId: other.id, markdown: 'Other', tree: tree ?? {}, sharedAt } })

    for (const reader of [visitor, ana])
      expect(await getNotes(reader, slug, firstKey)).toMatchObject({
        visibility: 'shared',
        hasLink: true,
        mayEdit: false,
      })
    for (const key of ['', 'x', firstKey.slice(0, -5), firstKey.replace(/^[^.]+/, other.id)])
      expect(await opens(key), key).toBe(false)
    expect(await opens(firstKey, other.slug)).toBe(false)
  })

  it('stays through edits, a second press and a new slug', async () => {
    const { id, write, key, firstKey, opens } = await sharedNotes()

    await write(saveNotes, { markdown: '## Calendars' })
    await write(shareNotes)
    await db().event.update({ where: { id }, data: { slug: 'moved' } })

    expect(await key()).toBe(firstKey)
    expect(await opens(firstKey, 'moved')).toBe(true)
  })

  it('ends with Stop sharing, is new after sharing again, and leads to the published notes', async () => {
    const { id, olga, write, key, firstKey, opens } = await sharedNotes()

    valued(await stopSharing(olga, id))
    expect(await opens(firstKey)).toBe(false)

    await write(shareNotes)
    const secondKey = await key()
    expect([await opens(firstKey), await opens(secondKey)]).toEqual([false, true])

    await write(publishNotes)
    expect([await opens(firstKey), await opens(secondKey)]).toEqual([true, true])

    valued(await unpublishNotes(olga, id, null))
    expect(await opens(secondKey)).toBe(false)
  })

  it('works for a canceled event, but not for an unpublished one', async () => {
    const { id, firstKey, opens } = await sharedNotes()

    for (const status of ['cancelled', 'draft', 'published'] as const) {
      await db().event.update({ where: { id }, data: { status } })
      expect(await opens(firstKey), status).toBe(status !== 'draft')
    }
  })

  type Group = Awaited<ReturnType<typeof sharedNotes>>
  const imported = { text: renderMarkdownOrThrow('## Imported'), publishedAt: null }

  it.each<[string, (group: Group) => Promise<unknown>]>([
    ['Start over', ({ id }) => transaction((tx) => clearRehearsalNotes(tx, id))],
    ['an import of other notes', ({ id }) => transaction((tx) => upsertManyNotes(tx, [{ eventId: id, ...imported }]))],
    ['unpublishing in the API', ({ olga, id }) => unpublishNotes(olga, id, null)],
  ])('ends with %s, and so do the emails', async (_way, end) => {
    const group = await sharedNotes()
    valued(await emailNotes(group.olga, group.id, { emailsSubscribers: true }))
    expect(await db().notesRequest.count({ where: { byOrganizer: true } })).toBe(4)

    await end(group)

    expect(await group.opens(group.firstKey)).toBe(false)
    expect(await readersAfter(11)).toEqual([])
    expect(await db().notesRequest.count({ where: { byOrganizer: true } })).toBe(0)
  })
})

describe('editing', () => {
  it('is for organizers, who alone see the link', async () => {
    const { id, attempt, write } = await aSmallGroup()
    const mo = await aMember('Mo')
    await db().eventModerator.create({ data: { eventId: id, personId: mo.id } })
    expect(codeOf(await attempt(shareNotes, {}, mo))).toBe('organizers-only')

    await write(shareNotes)

    for (const save of [saveNotes, saveNotesDraft])
      expect(codeOf(await attempt(save, {}, mo))).toBe('already-published')
    expect(codeOf(await stopSharing(mo, id))).toBe('organizers-only')
    expect(valued(await getNotesForEditor(mo, id)).sharedUrl).toBeNull()
  })

  it('refuses an empty text, and a form that doesn’t know who reads the notes', async () => {
    const { attempt, write } = await aSmallGroup()
    expect(codeOf(await attempt(shareNotes, { markdown: ' ' }))).toBe('notes-empty')

    await write(shareNotes)
    expect(codeOf(await attempt(saveNotes, { markdown: '' }))).toBe('notes-empty')
    expect(codeOf(await attempt(saveNotesDraft))).toBe('edited-meanwhile')

    await write(publishNotes)
    expect(codeOf(await attempt(shareNotes))).toBe('edited-meanwhile')
  })

  it('lets a form that was open during Stop sharing save a draft, which adds no subscribers', async () => {
    const { id, olga, write } = await sharedNotes()
    const { revision } = await db().notes.findFirstOrThrow()
    valued(await stopSharing(olga, id))

    await write(saveNotes, { revision, emailsSubscribers: true })

    expect(await db().notes.findFirstOrThrow()).toMatchObject({
      status: 'draft',
      sharedAt: null,
      emailsWaitUntil: null,
    })
    expect(await db().notesRequest.count({ where: { byOrganizer: true } })).toBe(0)
  })
})

describe('the emails', () => {
  it('reach guests after ten minutes with the link, and everyone else once with publishing', async () => {
    const { id, slug, olga, link, write, pending } = await sharedNotes()
    valued(await requestNotesAsMember(await aMember('Cy'), slug))
    expect(await pending()).toMatchObject({ guests: 1, others: 4, added: 0 })
    expect(valued(await getThankYouPreview(olga, id)).mail?.text).toContain(await link())

    expect(await readersAfter(9)).toEqual([])
    expect(await readersAfter(2)).toEqual(['ana'])
    const { text } = await notesMailTo('ana')
    for (const part of [await link(), takeaway, '/feedback/']) expect(text).toContain(part)

    await write(publishNotes)
    expect(await readersAfter(11)).toEqual(['ana', 'bo', 'cy', 'dee', 'wes'])
    expect((await notesMailTo('wes')).text).not.toContain('key=')
  })

  it('reach someone from the waitlist who came, at once with Send now', async () => {
    const { id, olga, wes } = await sharedNotes()
    await db().rsvp.updateMany({ where: { personId: wes.id }, data: { cameAt: new Date() } })

    valued(await sendNotesEmailsNow(olga, id))

    expect(await readersAfter(0)).toEqual(['ana', 'wes'])
  })

  it('stop with sharing, and bring a new link only to those who got none', async () => {
    const { id, olga, write, link } = await sharedNotes()
    valued(await stopSharing(olga, id))
    expect(await readersAfter(11)).toEqual([])

    await write(shareNotes)
    expect(await readersAfter(11)).toEqual(['ana'])
    expect((await notesMailTo('ana')).text).toContain(await link())

    valued(await stopSharing(olga, id))
    await write(shareNotes)
    expect(await readersAfter(11)).toEqual(['ana'])
  })
})
