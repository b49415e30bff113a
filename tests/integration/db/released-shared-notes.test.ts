import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postReminders } from '#app/api/reminders/[token]/route'
import { getSentRsvpForm } from '#domains/events/rsvp/sent-form'
import { getNotes } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { browserHashOf } from '#lib/http/browser-identity'
import { hasCodeCookie } from '#lib/http/code-cookie'
import { minuteMs } from '#lib/time/lengths'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'
import { mailsTo } from '#tests/integration/support/invited-people'
import { setClock } from '#tests/season/clock'

// The links and cookies that 0.14.0 added. tests/fixtures/releases/README.md says whose they are.

const { tokens, cookies } = JSON.parse(readFileSync('tests/fixtures/releases/0.14.0.links.json', 'utf8'))
const slug = '2027-01-04-by-link-only'

beforeEach(() => openReleasedSite('0.14.0'))

it('opens shared notes with their link, but not with the one from before sharing was stopped', async () => {
  expect(JSON.stringify(await getNotes(visitor, slug, tokens.notesKey))).toContain('Clean the kettle monthly')
  expect(await getNotes(visitor, slug, tokens.endedNotesKey)).toBeNull()
})

it('remembers that those notes were shared, for the choice of their readers', async () => {
  expect(await db().notes.findFirst({ where: { event: { slug } } })).toMatchObject({ heldBack: true })
})

it('emails that link to an added subscriber after the ten minutes', async () => {
  const withLink = async () =>
    (await mailsTo({ email: 'uma@example.org' })).filter(({ text }) => text.includes(tokens.notesKey))
  expect(await withLink()).toEqual([])

  await setClock(Date.now() + 10 * minuteMs)

  expect(await withLink()).toMatchObject([{ text: expect.stringContaining('Here are the notes from') }])
})

it('turns off reminders with the link of a thank-you', async () => {
  await new Browser().call(postReminders, { token: tokens.zoraReminders }, { to: 'off' })

  expect(await db().person.findMany({ where: { wantsReminders: false } })).toMatchObject([{ name: 'Zora' }])
})

it('knows the browser that waits for a code, and the form that it sent', async () => {
  const { id } = await db().event.findFirstOrThrow({ where: { title: 'Come back later' } })

  expect(hasCodeCookie(cookies.codyBrowser, id)).toBe(true)
  expect(await getSentRsvpForm(id, browserHashOf(cookies.codyBrowser))).toMatchObject({ topic: 'Paper filters' })
})
