import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type { BoardServer } from '#components/board/live/board-api-client.ts'
import type { SendResult } from '#components/board/live/command-outbox.ts'
import { type CommandDraft, createBoardLive } from '#components/board/live/live-board.ts'
import { startFirstTopic } from '#components/board/stage/start-first-topic.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { diffViews } from '#domains/board/view/patch'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, by, noon, withTopics } from '#tests/unit/board/boards'

beforeEach(() => {
  vi.useFakeTimers({ now: noon })
  vi.stubGlobal('BroadcastChannel', undefined)
  vi.stubGlobal('document', new EventTarget())
  vi.stubGlobal('window', new EventTarget())
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw))
})

afterEach(() => {
  vi.useRealTimers()
})

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const viewOf = (board: Board) => viewBoard(board, 'moderator')
const meOf = (board: Board) => privateViewOfParticipant(board, 'mo', true)

/** The moderator's page. The test decides when the patch, the `me` frame and the answer of a command arrive. */
function aPage() {
  let board = act(withTopics(), by('mo'), { type: 'propose', id: 'own', title: 'Milk', details: '' })
  const stream = new EventTarget()
  const requests: { command: BoardCommand; answer(result: SendResult): void }[] = []
  const server: BoardServer = {
    send: (command) => new Promise((answer) => requests.push({ command, answer })),
    join: async () => ({ ok: true }),
    read: () => Promise.reject(new Error('offline')),
    time: async () => Date.now(),
    open: () => ({ addEventListener: stream.addEventListener.bind(stream) as never, close: () => undefined }),
    practice: true,
  }
  const viewer = { member: { id: 'person-mo', name: 'Mo' }, moderator: true, going: true }
  const first = { boardId: 'board', now: noon, present: 1, viewer, view: viewOf(board), me: meOf(board) }
  const page = createBoardLive(first, server)
  const stop = page.start()
  onTestFinished(() => {
    stop()
    vi.unstubAllGlobals()
  })

  const receive = (name: string, frame: object) =>
    stream.dispatchEvent(new MessageEvent(name, { data: JSON.stringify(frame) }))

  async function send(draft: CommandDraft) {
    const outcome = page.run(draft, 'board')
    await pass(10)
    const request = requests.at(-1)
    if (!request) throw new Error('The page sent no command.')

    const before = board
    const after = act(before, by('mo'), request.command, noon)
    board = after
    return {
      patch: () => receive('patch', diffViews(viewOf(before), viewOf(after))),
      me: () => receive('me', { version: after.version, me: meOf(after) }),
      answer() {
        request.answer({ kind: 'saved', version: after.version })
        return outcome
      },
    }
  }

  /** Resolves when the answer has arrived, 700 ms after the stream's frames. */
  async function sendWithLateAnswer(draft: CommandDraft): Promise<void> {
    const arrives = await send(draft)
    arrives.patch()
    arrives.me()
    await pass(700)
    await arrives.answer()
  }

  return { ...page, requests, send, sendWithLateAnswer }
}

const edit: CommandDraft = { type: 'edit-topic', topicId: 'own', title: 'Oat milk', details: '' }

it('stops showing an edit as saving when its answer arrives after the patch', async () => {
  const { store, sendWithLateAnswer } = aPage()
  await sendWithLateAnswer(edit)

  const topic = store.get().index.topics.get('own')
  expect([topic?.title, topic?.pending]).toEqual(['Oat milk', undefined])
})

it.each<CommandDraft>([
  { type: 'propose', title: 'Cups', details: '' },
  { type: 'vote', topicId: 'tea' },
  { type: 'withdraw-topic', topicId: 'own' },
  { type: 'merge-topics', topicId: 'tea', intoId: 'naps' },
])('forgets $type when its answer arrives after the patch', async (draft) => {
  const { store, sendWithLateAnswer } = aPage()
  await sendWithLateAnswer(draft)

  expect(store.get().pending).toEqual([])
})

it('starts the first topic when the answer to “Start the discussion” arrives after the patch', async () => {
  const page = aPage()
  await page.sendWithLateAnswer({ type: 'set-phase', phase: 'discussing', from: page.store.get().view.phase })
  startFirstTopic(page)
  await pass(10)

  expect(page.requests.map(({ command }) => command.type)).toEqual(['set-phase', 'start-topic'])
})

it.each([
  ['answer', 'patch', 'me'],
  ['patch', 'answer', 'me'],
  ['patch', 'me', 'answer'],
] as const)('shows an own vote without a break if %s, %s and %s arrive 20 ms apart', async (...order) => {
  const { store, send } = aPage()
  const arrives = await send({ type: 'vote', topicId: 'tea' })
  const shown = new Set<string | undefined>()
  store.subscribe(() => shown.add(store.get().me?.votes.join()))

  for (const part of order) {
    await arrives[part]()
    await pass(20)
  }
  await pass(100)

  expect([...shown]).toEqual(['tea'])
  expect(store.get().pending).toEqual([])
})
