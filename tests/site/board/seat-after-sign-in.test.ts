import { expect, it, onTestFinished } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { anApiBoard } from '#tests/support/board/api-board'
import { awaitSeatMail, saveSeat } from '#tests/support/browser/guest'
import { inMinutes } from '#tests/support/community/meeting'
import { postponeMeeting } from '#tests/support/database/dump'
import { freshAddress, linkTo, signInByMail } from '#tests/support/sites/site'

/** A board on which a guest has voted for Tea by the link in her email. She has since signed in on `phone`. */
async function aSeatWithVote() {
  const organizer = await aPlainPage('organizer')
  const board = await anApiBoard(organizer.request, 'At a table', {
    ...inMinutes(0),
    mode: 'in-person',
    place: 'Back room',
  })
  onTestFinished(() => postponeMeeting(board.id))
  const topicId = await board.moderate({ type: 'propose', title: 'Tea' })

  const email = freshAddress('asha')
  await saveSeat((await aPlainPage()).request, board.slug, email)
  const mailApp = await aPlainPage()
  await mailApp.goto(linkTo(await awaitSeatMail(mailApp.request, email), '/seat/'))
  await (await board.join(mailApp.request, 'Someone')).send({ type: 'vote', topicId })

  const phone = await aPlainPage()
  await signInByMail(phone.request, email, 'Someone')
  return { board, topicId, phone }
}

it.each([
  ['a locked board', { type: 'lock-board' }, 'no one new can join'],
  ['a board for RSVPs only', { type: 'change-settings', settings: { admission: 'rsvps' } }, 'Only people with an RSVP'],
])('shows %s to the guest with a seat, and admits no one else who signs in', async (_, command, reason) => {
  const { board, phone } = await aSeatWithVote()
  await board.moderate(command)

  await phone.goto(board.url)
  expect(phone.findAll('button', 'Voted. Take back your vote for Tea')).toHaveLength(1)

  const other = await aPlainPage()
  await signInByMail(other.request, freshAddress('walt'), 'Walt')
  await other.goto(board.url)
  expect(other.text('.board-bar')).toContain(reason)
  await expect(board.send(other.request, { type: 'propose', title: 'Cups' })).rejects.toThrow()
  expect(JSON.stringify((await board.read()).people)).not.toContain('Walt')
})

it('asks the guest for a takeaway on the closed board, and doesn’t offer her the notes by email', async () => {
  const { board, topicId, phone } = await aSeatWithVote()
  await board.setPhase('discussing')
  await board.moderate({ type: 'start-topic', topicId })
  await board.setPhase('closed')

  await phone.goto(board.url)

  expect(phone.text()).toContain('What’s your takeaway?')
  expect(phone.text()).not.toContain('Email me the notes')
})
