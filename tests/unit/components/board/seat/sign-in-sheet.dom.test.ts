import { expect, it, vi } from 'vitest'
import type { Settings } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { wrongCodeError } from '#domains/people/person/rules'
import { paths } from '#lib/paths'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import type { LiveSite } from '#tests/unit/components/board/support/live-site'
import { openBoard, takeawayLabel, topicLabel, viewerOf } from '#tests/unit/components/board/support/open-board'
import { click, dialog, field, fill, nameOf, names, press, text } from '#tests/unit/components/board/support/page'

/** Answers the sign-in's requests. Any code signs in Bo, who is on the board, or Walt, who has neither a seat nor an RSVP. */
function acceptSignIn(site: LiveSite, who: 'bo' | 'walt'): void {
  const walt = { who: null, viewer: { ...viewerOf(null), member: { id: 'person-walt', name: 'Walt' } } }

  vi.stubGlobal('fetch', async (address: string) => {
    if (address === paths.api.signIn()) return { ok: true, json: async () => ({ request: 'request' }) }
    if (address !== paths.api.signInCode()) throw new TypeError('Failed to fetch')

    Object.assign(site, who === 'bo' ? { who, viewer: viewerOf(who) } : walt)
    return { ok: true }
  })
}

async function signIn(): Promise<void> {
  await fill('Email', 'someone@example.org')
  await press('Email me a code')
  await fill('Code', '123456')
}

it.each<[string, Partial<Settings>]>([
  ['an anonymous topic', {}],
  ['a topic under the Chatham House Rule', { chathamHouse: true }],
])('lets %s wait for a second press after the sign-in', async (_, settings) => {
  const { site } = await openBoard(null, withTopics(aBoard(settings)))
  acceptSignIn(site, 'bo')
  await fill(topicLabel, 'Cups')
  if (!settings.chathamHouse) await click(field('Post anonymously'))
  await press('Propose', 'I have a seat')

  await signIn()
  expect(text('.field-error')).toContain('Wait a little, then send it again.')
  expect(field(topicLabel).value).toBe('Cups')
  expect(site.received).toEqual([])

  await press('Propose')
  const topic = viewBoard(site.board, 'moderator').topics.at(-1)
  expect(topic).toMatchObject({ title: 'Cups' })
  expect(topic).not.toHaveProperty('authorId')
})

const locked = act(withTopics(), by('mo'), { type: 'lock-board' })
const forRsvps = act(withTopics(), by('mo'), { type: 'change-settings', settings: { admission: 'rsvps' } })

it.each([
  ['a locked board', locked],
  ['a board for RSVPs only', forRsvps],
])('casts the vote of someone who signs in to their seat on %s', async (_, board) => {
  const { site } = await openBoard(null, board)
  acceptSignIn(site, 'bo')
  await press('Vote for Tea', 'I have a seat')
  expect(nameOf(dialog() as Element)).toBe('Sign in to vote')
  expect(text('dialog').includes('If you joined it before')).toBe(board === locked)

  await signIn()

  expect(names()).toContain('Voted. Take back your vote for Tea')
})

it.each([
  ['a locked board', locked, 'no one new can join'],
  ['a board for RSVPs only', forRsvps, 'Only people with an RSVP'],
])('tells someone else who signs in why %s doesn’t admit them', async (_, board, reason) => {
  const { site } = await openBoard(null, board)
  acceptSignIn(site, 'walt')
  await press('I have a seat')

  await signIn()

  expect(dialog()).toBeNull()
  expect(text('.board-bar')).toContain(reason)
  expect(names()).not.toContain('I have a seat')
})

it('leads a guest who took part from the closed board to the closing round', async () => {
  const { site } = await openBoard(null, discussingTea())
  acceptSignIn(site, 'bo')
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await press('I have a seat')

  await signIn()

  expect(names('textarea')).toEqual([takeawayLabel])
})

it.each([
  [4, '4 tries left.'],
  [1, '1 try left.'],
])('says after a wrong code how many tries are left: %i', (left, words) => {
  expect(wrongCodeError(left)).toMatchObject({
    failure: {
      fields: { code: [`That’s not the right code. ${words} Use the newest email’s code, or any email’s link.`] },
    },
  })
})
