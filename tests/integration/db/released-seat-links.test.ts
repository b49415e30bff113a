import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { GET as getBoard } from '#app/api/boards/[boardId]/route'
import { POST as postDecline } from '#app/api/invitations/[token]/decline/route'
import { POST as postInvitation } from '#app/api/invitations/[token]/route'
import { getRememberedSeat, openSeatLink } from '#domains/events/rsvp/remembered-seat'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'

// Links and cookies that 0.6.0 made. tests/fixtures/releases/README.md says whose they are.

const { tokens, cookies } = JSON.parse(readFileSync('tests/fixtures/releases/0.6.0.links.json', 'utf8'))

let boardId: string

beforeEach(async () => {
  const close = await openReleasedSite('0.6.0')
  boardId = (await db().event.findFirstOrThrow({ where: { date: '2099-02-12' } })).id
  return close
})

it('names the guest’s seat with the link to the board', async () => {
  const cookie = (await openSeatLink(visitor, null, tokens.gailSeat))?.cookie?.split(';')[0] ?? null

  expect(await getRememberedSeat(visitor, cookie, boardId)).toMatchObject({ name: 'Gail', state: 'going' })
})

it('keeps a browser on the board that was admitted to a seat', async () => {
  const board = await new Browser(cookies.gailLaptop).call(getBoard, { boardId })

  expect(board.me).toMatchObject({ name: 'Gail', topics: [expect.anything()] })
})

it('saves a seat with the button of a thank-you, also for a guest who doesn’t subscribe', async () => {
  expect(await new Browser().call(postInvitation, { token: tokens.noorInvitation }, {})).toEqual({ created: true })
})

it('takes “Can’t make it” back', async () => {
  await new Browser().call(postDecline, { token: tokens.caraInvitation }, { action: 'undo' })

  expect(await db().invitation.count({ where: { eventId: boardId, declinedAt: { not: null } } })).toBe(0)
})
