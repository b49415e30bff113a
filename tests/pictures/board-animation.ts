import { expect, type Page } from '@playwright/test'
import { formatMinutesSeconds } from '#components/board/parts/labels-and-formatting.ts'
import type { ThumbValue } from '#domains/board/model/state'
import { answerField } from '#tests/e2e/support/board-page'
import type { Frame } from '#tests/pictures/gif'
import type { GuestName, Room } from '#tests/pictures/room'

/** Low enough for the README's first screen, and still legible at GitHub's width of about 830 px. */
const size = { width: 1360, height: 700 }

/** With more than six topics the cards are small, and all of them fit. */
const proposals: { by: GuestName; title: string; details: string }[] = [
  {
    by: 'Jim',
    title: 'Which alerts are worth waking someone up for?',
    details: 'We have two hundred, and act on about ten of them.',
  },
  {
    by: 'Barbara',
    title: 'How do you change a schema without downtime?',
    details: 'Our largest table takes an hour to rewrite.',
  },
]

/**
 * With each frame, one guest votes, and sometimes the moderator. The numbers are indexes of topics. The first five places
 * have no tie, which the board would decide by lot.
 */
const ballots: { by: GuestName; votes: number[]; own?: number }[] = [
  { by: 'Ada', votes: [1, 2, 6], own: 0 },
  { by: 'Barbara', votes: [0, 3, 7] },
  { by: 'Leslie', votes: [1, 4, 5], own: 2 },
  { by: 'Nancy', votes: [2, 5, 6] },
  { by: 'Jim', votes: [1, 4, 7], own: 5 },
  { by: 'Edsger', votes: [0, 1, 4] },
]

const timeboxSeconds = 300

/** The frames of the timebox: the seconds that are left, and a note that arrives then. */
const countdown: { left: number; ms: number; note?: { by: GuestName; kind: string; text: string } }[] = [
  { left: 300, ms: 700 },
  { left: 299, ms: 600 },
  {
    left: 298,
    ms: 400,
    note: { by: 'Leslie', kind: 'note', text: 'The broker promises at least once; the rest is ours.' },
  },
  { left: 262, ms: 180 },
  { left: 224, ms: 180 },
  { left: 187, ms: 180, note: { by: 'Nancy', kind: 'note', text: 'A retry must send the same key.' } },
  { left: 149, ms: 180 },
  { left: 113, ms: 180 },
  { left: 76, ms: 180, note: { by: 'Ada', kind: 'decision', text: 'Idempotency keys at the edge, kept for a week.' } },
  { left: 38, ms: 180 },
  { left: 1, ms: 500 },
]

const thumbs: [GuestName, ThumbValue][] = [
  ['Ada', 'down'],
  ['Barbara', 'up'],
  ['Leslie', 'sideways'],
  ['Nancy', 'down'],
  ['Jim', 'down'],
  ['Edsger', 'down'],
]

/** The topic's takeaway, in the parts that are typed from frame to frame. */
const answerParts = ['Deduplicate ', 'where ', 'the money ', 'moves, ', 'not in ', 'the queue.']

/** Takes the moderator's board from the first topic's start to a takeaway on its note. */
export async function takeDiscussionFrames(room: Room): Promise<Frame[]> {
  await room.moderator.setViewportSize(size)

  const frames: Frame[] = []
  for (const take of [takeTimebox, takeThumbs, takeAnswer]) frames.push(...(await take(room)))
  return frames
}

/** Takes the moderator's board while the room votes. */
export async function takeVotingFrames({ moderator, guests, read, send, skip }: Room): Promise<Frame[]> {
  await moderator.setViewportSize(size)
  for (const { by, ...topic } of proposals) await send(guests[by], { type: 'propose', ...topic })
  await send(moderator, { type: 'set-phase', phase: 'voting' })

  // By then, the bar no longer offers to undo this.
  await skip(60)
  await moderator.reload()
  await moderator.locator('.connection.on').waitFor()
  await moderator.getByText(`${Object.keys(guests).length + 1} here`).waitFor()
  const frames = [await takeFrame(moderator, 900)]

  const topics = (await read()).topics.toSorted((a, b) => a.position - b.position)
  for (const [at, { by, votes, own }] of ballots.entries()) {
    if (own !== undefined) {
      await send(moderator, { type: 'vote', topicId: topics[own]?.id })
      await moderator.locator(`[data-topic="${topics[own]?.id}"] .voted`).waitFor()
    }

    for (const index of votes) await send(guests[by], { type: 'vote', topicId: topics[index]?.id })
    await send(guests[by], { type: 'set-done', done: true })
    await moderator.locator('.voting-progress', { hasText: `${at + 1} of` }).waitFor()
    frames.push(await takeFrame(moderator, 400))
  }

  return frames
}

async function takeTimebox({ moderator, guests, read, send, skip }: Room): Promise<Frame[]> {
  await send(moderator, { type: 'set-phase', phase: 'discussing' })
  const topicId = (await read()).topics[0]?.id
  await send(moderator, { type: 'start-topic', topicId })

  const frames: Frame[] = []
  for (const [at, { left, ms, note }] of countdown.entries()) {
    await skip((countdown[at - 1]?.left ?? timeboxSeconds) - left)
    await untilTimerShows(moderator, left)

    if (note) {
      await send(guests[note.by], { type: 'add-line', topicId, kind: note.kind, text: note.text })
      await moderator.locator('.lines').getByText(note.text).waitFor()
    }
    frames.push(await takeFrame(moderator, ms))
  }

  return frames
}

async function takeThumbs({ moderator, guests, read, send }: Room): Promise<Frame[]> {
  const timeboxId = (await read()).current?.timebox.id
  const people = thumbs.length + 1
  const panel = moderator.locator('.thumbs')
  await send(moderator, { type: 'end-timebox', timeboxId })
  await panel.waitFor()
  const frames = [await takeFrame(moderator, 600)]

  for (const [at, [name, value]] of thumbs.entries()) {
    await send(guests[name], { type: 'thumb', timeboxId, value })
    await panel.getByText(`${at + 1} of ${people} voted`).waitFor()
    frames.push(await takeFrame(moderator, 280))
  }

  await send(moderator, { type: 'thumb', timeboxId, value: 'down' })
  await panel.getByText(`${people} of ${people} voted`).waitFor()
  await panel.getByRole('button', { pressed: true }).waitFor()
  return [...frames, await takeFrame(moderator, 1000)]
}

async function takeAnswer({ moderator }: Room): Promise<Frame[]> {
  await moderator.getByRole('button', { name: 'Next topic' }).click()
  await untilTimerShows(moderator, timeboxSeconds)
  await moderator.mouse.move(0, 0)
  const frames = [await takeFrame(moderator, 1000)]

  await answerField(moderator).focus()
  for (const part of answerParts) {
    await moderator.keyboard.type(part)
    frames.push(await takeFrame(moderator, 250))
  }

  await moderator.keyboard.press('Enter')
  await moderator.locator('.takeaway-note-answer').waitFor()
  return [...frames, await takeFrame(moderator, 2500)]
}

/** A board asks for the site's time when its tab comes forward, unless it is still asking. */
async function untilTimerShows(page: Page, seconds: number): Promise<void> {
  await expect(async () => {
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await expect(page.locator('.board-cup')).toContainText(formatMinutesSeconds(seconds * 1000), { timeout: 1_000 })
  }).toPass({ timeout: 30_000 })
}

async function takeFrame(page: Page, ms: number): Promise<Frame> {
  return { picture: await page.screenshot({ animations: 'disabled' }), ms }
}
