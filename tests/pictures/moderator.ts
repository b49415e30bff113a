import type { Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { post, type Room } from '#tests/pictures/room'
import { narrow, savePicture, takePart } from '#tests/pictures/save'
import type { PictureSite } from '#tests/pictures/site'
import { visit } from '#tests/pictures/state'

// The manual's pictures of what a moderator sees.

async function reloadBoard(moderator: Page, height: number): Promise<void> {
  await moderator.setViewportSize({ width: narrow, height })
  await moderator.reload()
  await moderator.locator('.connection.on').waitFor({ state: 'attached' })
}

export async function takeBoard(moderator: Page, name: string, height: number): Promise<string> {
  await reloadBoard(moderator, height)
  return savePicture(name, await moderator.screenshot({ animations: 'disabled' }))
}

export async function takeDiscussion({ moderator, guests, read, send, skip }: Room): Promise<string> {
  const topicId = (await read()).current?.topicId
  await send(guests.Jim, { type: 'add-line', topicId, kind: 'note', text: 'Start small, and measure first.' })
  await skip(40)
  const ownerId = (await read()).people.find(({ name }) => name === 'Ada')?.id
  await send(guests.Ada, { type: 'add-line', topicId, kind: 'action', text: 'Share our team’s checklist', ownerId })
  await reloadBoard(moderator, 1015)
  const notes = moderator.getByRole('heading', { name: /^Notes/ })
  return takePart('discussion', notes, moderator.getByRole('button', { name: 'Next topic' }))
}

export async function takeClosingRound({ moderator, guests, send, skip }: Room): Promise<string> {
  await send(moderator, { type: 'set-phase', phase: 'closed' })
  await send(guests.Ada, { type: 'set-takeaway', text: 'Give every retry the same key.' })
  await skip(60)
  await send(guests.Jim, { type: 'set-takeaway', text: 'Delete the alerts that no one acts on.' })
  return takeBoard(moderator, 'closing-round', 640)
}

export async function takeCheckIn(moderator: Page, { next }: PictureSite): Promise<string> {
  await visit(moderator, paths.organizeDoor(next.id))
  const file = await takePart(
    'check-in',
    moderator.getByText(/^0 of \d+ here/),
    moderator.getByRole('button', { name: /^Check in / }).nth(1),
  )
  await visit(moderator, paths.board(next.slug))
  return file
}

/** Rehearses on a later event's board, because a board can start over only before its event. */
export async function takeStartOver(moderator: Page, { site }: PictureSite): Promise<string> {
  const [later] = await site.rows<{ id: string; slug: string }>(
    'SELECT id, slug FROM "Event" WHERE "startsAt" > now() ORDER BY "startsAt"',
  )
  if (!later) throw new Error('The sample community has no later event.')

  const topicId = newId()
  for (const command of [
    { type: 'propose', id: topicId, title: 'Is a lease a lock?' },
    { type: 'set-phase', phase: 'voting' },
    { type: 'set-phase', phase: 'discussing' },
    { type: 'start-topic', topicId },
    { type: 'add-line', topicId, kind: 'note', text: 'Only until it expires.' },
  ])
    await post(moderator, `/api/boards/${later.id}/commands`, { id: newId(), ...command })

  await visit(moderator, paths.startOver(later.slug))
  const dialog = moderator.getByRole('dialog')
  await dialog.getByRole('button', { name: 'Start over' }).waitFor()
  return savePicture('start-over', await dialog.screenshot({ animations: 'disabled' }))
}
