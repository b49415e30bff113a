import * as fc from 'fast-check'
import { join, listen, look, type Order, send } from '#tests/season/boards'
import { meetingOf } from '#tests/season/meetings'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest, userStep } from '#tests/season/step'
import * as board from '#tests/season/steps-board'
import { rsvpToNext } from '#tests/season/steps-empty-seat'
import { meetingStarts } from '#tests/season/steps-time'
import { findUser, type Who } from '#tests/season/users'
import { guestNames, names } from '#tests/season/world'

const [seated, unseated] = names
const [scanning, admitted, onlooker] = guestNames

const moderate = (order: Order) =>
  userStep('PERSON sends a command for the room of EVENT', ['organizer'], {}, (scene) => send(scene, () => order))

const arrive = (who: Who) =>
  userStep('PERSON opens the board of EVENT from the home page, and only listens', [who], {}, (scene) =>
    scene.user.account ? listen(scene) : join(scene),
  )

const propose = userStep('PERSON proposes a topic for the room of EVENT', [unseated], {}, (scene) =>
  board.proposeTopic(scene, false),
)

const writeNote = (who: Who) =>
  userStep('PERSON writes a private note at EVENT', [who], {}, (scene) =>
    board.write(scene, 'note', ({ text }, { topics: [topic], notesWithheld }) =>
      topic && !notesWithheld ? { type: 'add-line', topicId: topic.id, kind: 'note', text } : null,
    ),
  )

const sendLateAction = userStep('An action by PERSON reaches the board of EVENT after closing', [seated], {}, (scene) =>
  board.write(scene, 'note', ({ text }, { topics: [topic], stage, me }) =>
    topic && me && stage === 'closed'
      ? { type: 'add-line', topicId: topic.id, kind: 'action', text, ownerId: me.id }
      : null,
  ),
)

const scan = userStep(
  'PERSON joins EVENT by the link that a guest with a seat shares',
  [scanning],
  {},
  async (scene) => {
    const { world, event, user } = scene
    const page = await look({ event, user: findUser(world, event, seated) ?? user })
    const code = page.ok ? page.value.me?.code : undefined
    if (!code) return null

    meetingOf(world, event).letIn.add(user.name)
    return join(scene, { code })
  },
)

const letIn = userStep('PERSON lets one of those who wait at EVENT in', [scanning], {}, async (scene) => {
  const done = await send(scene, ({ people }) => {
    const person = people.find(({ name, waits }) => waits && name === admitted)
    return person && { type: 'let-in', participantIds: [person.id] }
  })
  if (done.ok) meetingOf(scene.world, scene.event).letIn.add(admitted)
  return done
})

const turnDown = userStep('PERSON turns down one of those who wait at EVENT', ['organizer'], {}, (scene) =>
  send(scene, ({ people }) => {
    const person = people.find(({ name, waits }) => waits && name === onlooker)
    return person && { type: 'turn-down', participantIds: [person.id] }
  }),
)

/** The oracles notice if the onlooker reads a note afterwards. */
const letInFromOldPage = userStep(
  'PERSON lets all in at EVENT, with a name that was turned down',
  [scanning],
  {},
  (scene) =>
    send(scene, ({ people }) => {
      const participantIds = people.filter(({ name }) => name === admitted || name === onlooker).map(({ id }) => id)
      return participantIds.length === 2 ? { type: 'let-in', participantIds } : null
    }),
)

const removeAuthor = userStep(
  'PERSON removes the topic’s author at EVENT, with their texts',
  ['organizer'],
  {},
  (scene) =>
    send(scene, ({ topics: [topic] }) =>
      topic?.authorId ? { type: 'remove-participant', participantId: topic.authorId, words: true } : null,
    ),
)

/**
 * Of five people on a board with private notes, one has a seat, one the room's link, one is let in, and one turned down. Their notes outlast the
 * removal of the topic's author.
 */
export const roomPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 3 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    rsvpToNext(seated),
    meetingStarts,
    atLatest(
      inOrder(
        moderate({ type: 'change-settings', settings: { notesHidden: true } }),
        propose,
        ...[seated, unseated, admitted, onlooker].map(arrive),
        writeNote(seated),
        scan,
        letIn,
        turnDown,
        letInFromOldPage,
        moderate({ type: 'renew-code' }),
        ...[scanning, admitted].map(writeNote),
        removeAuthor,
        board.undo,
        board.close,
        sendLateAction,
        moderate({ type: 'renew-code' }),
      ),
    ),
  ),
})
