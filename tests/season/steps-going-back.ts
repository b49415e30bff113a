import type { BoardPage } from '#domains/board/queries'
import { db } from '#lib/db/client'
import type { Result } from '#lib/result'
import { send } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { hasStarted } from '#tests/season/meetings'
import { type UserScene, userStep } from '#tests/season/step'
import { proposeTopic, write } from '#tests/season/steps-board'

const keepUntouched = true

const topicThatIs = (wanted: string, { topics }: BoardPage) =>
  topics.toSorted((a, b) => a.position - b.position).find(({ status, hidden }) => status === wanted && !hidden)

async function startDiscussion(scene: UserScene): Promise<void> {
  await send(scene, () => ({ type: 'set-phase', phase: 'discussing' }))
  await send(scene, (page) => {
    const topic = topicThatIs('open', page)
    return topic && { type: 'start-topic', topicId: topic.id }
  })
}

function pressNextTopic(scene: UserScene) {
  return send(scene, (page) => {
    const topic = topicThatIs('open', page)
    return (
      page.current &&
      topic && { type: 'next-topic', timeboxId: page.current.timebox.id, topicId: topic.id, keepUntouched }
    )
  })
}

/** Presses a button just after a topic has started, and checks where that topic goes. */
async function expectTopicToBecome(wanted: string, { event }: UserScene, press: () => Promise<Result<unknown>>) {
  const running = await db().topic.findFirst({ where: { boardId: event.id, status: 'discussing' } })
  const pressed = await press()
  if (!pressed.ok || !running) return pressed

  const { status } = await db().topic.findFirstOrThrow({ where: { boardId: event.id, id: running.id } })
  if (status !== wanted) throw new Breach('Topics: an untouched one doesn’t count as discussed', `it is ${status}`)
  return pressed
}

export const startTooEarly = userStep(
  'PERSON starts a topic of EVENT, and goes back at once',
  ['organizer'],
  {},
  async (scene) => {
    if (!hasStarted(scene.event)) return null

    for (let count = 0; count < 3; count++) await proposeTopic(scene, false)
    await startDiscussion(scene)
    return expectTopicToBecome('open', scene, () =>
      send(scene, () => ({ type: 'set-phase', phase: 'voting', keepUntouched })),
    )
  },
)

export const skipTopic = userStep(
  'PERSON discusses a topic of EVENT, and skips the next',
  ['organizer'],
  {},
  async (scene) => {
    if (!hasStarted(scene.event)) return null

    await startDiscussion(scene)
    await write(scene, 'note', (word, { current }) => {
      if (!current) return null
      word.under = current.topicId
      return { type: 'add-line', topicId: current.topicId, kind: 'note', text: word.text }
    })
    await pressNextTopic(scene)
    return expectTopicToBecome('parked', scene, () => pressNextTopic(scene))
  },
)

export const returnTopic = userStep(
  'PERSON puts a discussed topic of EVENT back, and rewords one',
  ['organizer'],
  {},
  async (scene) => {
    const returned = await send(scene, (page) => {
      const topic = topicThatIs('discussed', page)
      return topic && { type: 'return-topic', topicId: topic.id }
    })
    if (!returned.ok) return returned

    return send(scene, (page) => {
      const topic = topicThatIs('open', page)
      return topic && { type: 'edit-topic', topicId: topic.id, title: `${topic.title}?`, onlyTitle: true }
    })
  },
)

export const closeTooEarly = userStep(
  'PERSON closes the board of EVENT just after a topic started',
  ['organizer'],
  {},
  async (scene) => {
    // Steps are a minute apart, so this one starts its own topic.
    await proposeTopic(scene, false)
    await send(scene, (page) => {
      const topic = page.topics.toSorted((a, b) => a.position - b.position).at(-1)
      return page.current && topic && { type: 'next-topic', timeboxId: page.current.timebox.id, topicId: topic.id }
    })
    return expectTopicToBecome('parked', scene, () =>
      send(scene, ({ current }) => current && { type: 'set-phase', phase: 'closed', keepUntouched }),
    )
  },
)
