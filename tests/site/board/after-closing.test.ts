import type { HTMLTextAreaElement } from 'happy-dom'
import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { decide } from '#tests/site/support/notes-review'
import { aPlainPage } from '#tests/site/support/plain-page'
import { anApiBoard } from '#tests/support/board/api-board'
import { inMinutes } from '#tests/support/community/meeting'

/** An hour in which Ana, Bo and the organizer discussed Queues and then Clocks. The organizer hid Bo's takeaway. */
async function aClosedBoard() {
  const organizer = await aPlainPage('organizer')
  const title = `Coffee after the hour ${newId().slice(0, 8)}`
  const board = await anApiBoard(organizer.request, title, inMinutes(0))
  const ana = await board.join((await aPlainPage()).request, 'Ana')
  const bo = await board.join((await aPlainPage()).request, 'Bo')
  const clocksId = await ana.send({ type: 'propose', title: 'Clocks' })
  const queuesId = await bo.send({ type: 'propose', title: 'Queues' })

  await board.setPhase('discussing')
  const timeboxId = await board.moderate({ type: 'start-topic', topicId: queuesId })
  const lineId = await board.moderate({
    type: 'add-line',
    topicId: queuesId,
    kind: 'takeaway',
    text: 'Bound every queue',
  })
  await board.moderate({ type: 'next-topic', timeboxId, topicId: clocksId })
  await bo.send({ type: 'add-line', topicId: clocksId, kind: 'takeaway', text: 'Use two clocks' })
  await board.setPhase('closed')

  await bo.send({ type: 'set-takeaway', text: 'A rude word' })
  await board.moderate({ type: 'hide', what: 'line', targetId: (await board.read()).closing[0].id })
  await ana.send({ type: 'set-takeaway', text: 'Test the backups' })

  async function draft(): Promise<string> {
    return (await (await organizer.request.get(`/api/organize/events/${board.id}/notes`)).json()).notes?.markdown ?? ''
  }
  await expect.poll(draft).toContain('Test the backups')
  return { organizer, board, title, clocksId, lineId, draft }
}

it('ends the event on its page and in Organize, and counts who came', async () => {
  const { organizer, board, title } = await aClosedBoard()

  await organizer.goto(`/events/${board.slug}`)
  expect(organizer.text()).toContain('This event is over')
  expect(organizer.text()).toContain('3 people came')

  await organizer.goto(`/organize/events/${board.id}`)
  expect(organizer.text()).toContain('Share what you learned.')
  expect(organizer.text()).not.toContain('Live now')

  await organizer.goto(`/organize/events?q=${encodeURIComponent(title)}`)
  expect(organizer.text('table', 'Past events')).toContain('Notes not up yet')
})

it('keeps a topic that is hidden afterward off the event’s page', async () => {
  const { board, clocksId } = await aClosedBoard()
  const visitor = await aPlainPage()
  const html = async () => (await visitor.request.get(`/events/${board.slug}`)).text()
  expect(await html()).toContain('Clocks')

  await board.moderate({ type: 'hide', what: 'topic', targetId: clocksId })

  await expect.poll(html).not.toContain('Clocks')
})

it('drafts the topics in the order of their discussion, and the takeaways without hidden ones', async () => {
  const { draft } = await aClosedBoard()

  expect(await draft()).toMatch(/Queues.*Bound every queue.*Clocks/s)
  expect(await draft()).toContain('## Takeaways\n\n- Test the backups')
  expect(await draft()).not.toContain('rude')
})

it('takes a removed sentence out of an edited draft, and publishes no hidden one that an editor wrote too', async () => {
  const { organizer, board, lineId, draft } = await aClosedBoard()
  const visitor = await aPlainPage()
  const editor = `/organize/events/${board.id}/notes?edit=1`
  await organizer.goto(editor)
  expect(organizer.descriptionOf('People who came')).toContain('we use our own count: 3.')
  organizer.fill('People who came', '18')
  organizer.find<HTMLTextAreaElement>('textarea[name=markdown]').value +=
    '\n\nWritten down by **the organizer**.\n\nBo is slow'
  await organizer.press('Save draft')

  await board.moderate({ type: 'remove-line', lineId })
  await expect.poll(draft).not.toContain('Bound every queue')

  await organizer.reload()
  const targetId = await board.moderate({ type: 'set-takeaway', text: 'Bo is slow' })
  await board.moderate({ type: 'hide', what: 'line', targetId })
  await decide(organizer, 'Everyone on the web')
  expect(organizer.text()).toContain('Nothing was published or shared just now: these notes have')
  expect(organizer.text()).toMatch(/Hidden or taken back on the board:\W*Bo is slow/)
  await visitor.goto(`/notes/${board.slug}`)
  expect(visitor.status).toBe(404)

  await organizer.press('Remove from the notes')
  expect(organizer.text()).toContain('Removed from the notes.')
  expect(await draft()).not.toContain('Bo is slow')
  await decide(organizer, 'Everyone on the web')
  expect(organizer.text()).toContain('Published. Everyone can read them now.')

  await visitor.reload()
  expect(visitor.text()).toContain('Use two clocks')
  expect(visitor.findAll('strong', 'the organizer')).toHaveLength(1)
  await organizer.goto(editor)
  expect(organizer.field('People who came').value).toBe('18')
})
