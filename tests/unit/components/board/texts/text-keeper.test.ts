import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { BoardServer } from '#components/board/live/board-api-client.ts'
import type { SendResult } from '#components/board/live/command-outbox.ts'
import { createBoardLive } from '#components/board/live/live-board.ts'
import { type TextDraft, wordsOf } from '#components/board/texts/text-commands.ts'
import { notSavedTextsOf, textOfField } from '#components/board/texts/text-homes.ts'
import { countDeviceTexts, deleteAllDeviceTexts, deleteExpiredDeviceTexts } from '#components/ui/device-texts.ts'
import { draftKey, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Id } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { dayMs } from '#lib/time/lengths'
import { act, attended, by, discussingTea, noon, withTopics } from '#tests/unit/board/boards'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

const noted = act(discussingTea(), by('ana'), {
  id: 'hot',
  type: 'add-line',
  topicId: 'tea',
  kind: 'note',
  text: 'Hot',
})
const closed = act(attended(noted), by('mo'), { type: 'set-phase', phase: 'closed' })
const note = (text: string): TextDraft => ({ type: 'add-line', topicId: 'tea', kind: 'note', text })

const refusing = (code: string) => (): SendResult => ({
  kind: 'refused',
  refusal: { code, message: `Because ${code}.` },
})
const saving = (): SendResult => ({ kind: 'saved', version: 1 })
const offline = (): SendResult => ({ kind: 'again', afterMs: 1_000 })

let answer: (command: BoardCommand) => SendResult
let saved: BoardCommand[]
let stops: (() => void)[]

beforeEach(() => {
  vi.useFakeTimers({ now: noon })
  vi.stubGlobal('window', new EventTarget())
  vi.stubGlobal('document', new EventTarget())
  vi.stubGlobal('BroadcastChannel', undefined)
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw))
  vi.stubGlobal('sessionStorage', aStorage())
  vi.stubGlobal('localStorage', aStorage())
  answer = refusing('board-closed')
  saved = []
  stops = []
})

afterEach(() => {
  closeTabs()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

function closeTabs(): void {
  for (const stop of stops.splice(0)) stop()
}

const server: BoardServer = {
  practice: false,
  async send(command) {
    const result = answer(command)
    if (result.kind === 'saved') saved.push(command)
    return result
  },
  join: async () => ({ ok: true }),
  read: () => Promise.reject(new Error('No board.')),
  time: async () => Date.now(),
  open: () => ({ addEventListener: () => undefined, close: () => undefined }),
}

const settle = () => vi.advanceTimersByTimeAsync(1_500)
const memberOf = (who: Id) => ({ member: { id: `person-${who}`, name: who }, moderator: false, going: false })

function openTab(who: Id | null, { shown = noted, isMember = false } = {}) {
  const viewer = who && isMember ? memberOf(who) : { member: null, moderator: false, going: false }
  const me = who ? privateViewOfParticipant(shown, who, who === 'mo') : null
  const first = { boardId: 'board', now: noon, present: 1, viewer, me, view: viewBoard(shown, 'participant') }
  const page = createBoardLive(first, server)
  stops.push(page.start())

  const type = (draft: TextDraft) => page.texts.write('field', draft, null) ?? ''
  async function send(...drafts: TextDraft[]): Promise<void> {
    for (const draft of drafts) void page.sendText(type(draft), 'field')
    await settle()
  }
  const notSaved = () => notSavedTextsOf(page.store.get()).map(({ command }) => wordsOf(command))
  return { ...page, type, send, notSaved }
}

/** Opens a tab in place of all others. */
const load: typeof openTab = (...given) => {
  closeTabs()
  return openTab(...given)
}

describe('a text that the server refuses', () => {
  it.each<[TextDraft, string, Id, Board]>([
    [note('Green'), 'Green', 'ana', noted],
    [{ type: 'edit-line', lineId: 'hot', kind: 'note', text: 'Cold' }, 'Cold', 'ana', noted],
    [{ type: 'propose', title: 'Cups', details: 'Or mugs?' }, 'Cups\n\nOr mugs?', 'ana', withTopics()],
    [{ type: 'edit-topic', topicId: 'tea', title: 'Chai', details: '', onlyTitle: true }, 'Chai', 'mo', withTopics()],
    [{ type: 'set-takeaway', text: 'Brew' }, 'Brew', 'ana', closed],
    [{ type: 'add-topic-takeaway', topicId: 'tea', text: 'Steep' }, 'Steep', 'ana', closed],
  ])('is under Not saved with its reason, also after a reload: %o', async (draft, words, who, shown) => {
    answer = refusing('hidden')
    const page = load(who, { shown })
    await page.send(draft)
    expect([page.notSaved(), page.store.get().refusals]).toEqual([[words], {}])
    expect(page.store.get().news.text).toBe('Not saved: Because hidden.')

    expect(load(who).store.get().texts).toMatchObject([{ command: draft, refusal: { message: 'Because hidden.' } }])
  })

  it('returns to its field only if that is open and empty', async () => {
    const page = load('ana')
    page.store.openField('field')
    await page.send(note('One'), note('Two'))

    expect(textOfField(page.store.get(), 'field')?.command).toMatchObject({ text: 'One' })
    expect(page.store.get().refusals).toMatchObject({ field: { code: 'board-closed' } })
    expect(page.notSaved()).toEqual(['Two'])
  })

  it('stays until it is discarded or sent again', async () => {
    const page = load('ana')
    await page.send(note('One'), note('Two'), note('Three'))
    const [one, two] = page.store.get().texts.map(({ command }) => command.id) as [Id, Id]

    page.texts.forget(one)
    void page.sendText(two, 'board')
    expect(page.notSaved()).toEqual(['Three'])
    expect(load('ana').notSaved()).toEqual(['Three'])
  })

  it('counts as saved if the server knows its id', async () => {
    answer = refusing('id-reused')
    await load('ana').send(note('One'))
    expect(countDeviceTexts()).toBe(0)
  })
})

describe('the device', () => {
  it.each([
    ['a day for a guest', false, 1],
    ['a week for a member', true, 7],
  ])('keeps a text for %s, however often it is opened', (_, isMember, days) => {
    load('bo', { isMember }).type(note('One'))

    vi.setSystemTime(noon + days * dayMs - 1)
    expect(load('bo', { isMember }).notSaved()).toEqual(['One'])

    vi.setSystemTime(noon + days * dayMs)
    deleteExpiredDeviceTexts()
    expect(Object.keys(localStorage)).toEqual([])
  })

  it('shows a text only to its author, also after they sign in', () => {
    const page = load('ana')
    page.type(note('One'))
    page.store.applyMe(privateViewOfParticipant(noted, 'bo', false))

    expect([page.notSaved(), load('bo').notSaved(), load(null).notSaved()]).toEqual([[], [], []])
    expect(load('ana', { isMember: true }).notSaved()).toEqual(['One'])
    expect(countDeviceTexts()).toBe(1)
  })

  it('gives a visitor’s topic to the guest that they become, and a guest’s to the member who signs in', () => {
    const page = load(null)
    page.type({ type: 'propose', title: 'Cups', details: '' })
    page.store.applyMe(privateViewOfParticipant(noted, 'ana', false))
    page.store.batch(() => {
      page.store.signIn(memberOf('bo'))
      page.store.applyMe(privateViewOfParticipant(noted, 'bo', false))
    })

    expect([load(null).notSaved(), load('ana').notSaved()]).toEqual([[], []])
    expect(load('bo', { isMember: true }).notSaved()).toEqual(['Cups'])
  })

  it('gives a guest’s text to the seat that they say is theirs', async () => {
    const page = load('ana')
    page.type(note('One'))
    await page.mergeGuest('Bo')

    expect([load('bo').notSaved(), load('ana').notSaved()]).toEqual([['One'], []])
  })

  it('keeps only the texts after an ended session, and sends them only for their author', async () => {
    answer = refusing('signed-out')
    const page = load('bo', { isMember: true })
    storeTabDraft(draftKey('person-bo', 'call'), 'A personal link')
    await page.send(note('One'), note('Two'))
    expect([page.notSaved(), Object.keys(sessionStorage)]).toEqual([['One', 'Two'], []])

    answer = saving
    load('mo', { isMember: true })
    await settle()
    expect(saved).toEqual([])

    load('bo', { isMember: true })
    await settle()
    expect(saved).toMatchObject([{ text: 'One' }, { text: 'Two' }])
  })

  it('gives the next person nothing that a member types after their session has ended', () => {
    const page = load('bo', { isMember: true })
    const begunId = page.type({ type: 'propose', title: 'Cup', details: '' })
    page.store.signOut()
    page.texts.write('field', { type: 'propose', title: 'Cups', details: '' }, begunId)
    expect(page.notSaved()).toEqual(['Cups'])

    expect([load(null).notSaved(), load('mo', { isMember: true }).notSaved()]).toEqual([[], []])
    expect(load('bo', { isMember: true }).notSaved()).toEqual(['Cups'])
  })

  it('doesn’t offer a text for editing that may be saved, though the session has ended', async () => {
    answer = offline
    const page = load('bo', { isMember: true })
    page.store.openField('field')
    await page.send(note('One'))
    page.store.signOut()

    expect(page.notSaved()).toEqual(['One'])
  })

  it('keeps texts when the tab closes, but no other commands', async () => {
    answer = offline
    const page = load('ana')
    void page.run({ type: 'remove-line', lineId: 'hot' }, 'board')
    await page.send(note('One'))
    expect(load('ana').store.get().pending).toMatchObject([
      { command: { type: 'remove-line' } },
      { command: { text: 'One' } },
    ])

    vi.stubGlobal('sessionStorage', aStorage())
    expect(load('ana').store.get().pending).toMatchObject([{ command: { text: 'One' } }])
  })

  it('stops a tab from sending what was deleted in another', async () => {
    answer = offline
    await load('ana').send(note('One'))
    deleteAllDeviceTexts()
    window.dispatchEvent(new Event('storage'))

    answer = saving
    await settle()
    expect([saved, countDeviceTexts()]).toEqual([[], 0])
  })

  it('lets a tab that missed a change keep its own text beside the other tab’s', () => {
    const first = load('ana')
    const begunId = first.type(note('On'))
    openTab('ana').texts.write('field', note('Once'), begunId)
    first.texts.write('field', note('One'), begunId)

    expect(first.notSaved()).toEqual(['Once', 'One'])
  })

  it.each([
    ['blocked', undefined],
    ['full', { getItem: () => null, removeItem: () => undefined, setItem: () => JSON.parse('{') }],
  ])('leaves texts to the page if its storage is %s', async (_, storage) => {
    vi.stubGlobal('localStorage', storage && Object.create(storage))
    const page = load('ana')
    await page.send(note('One'), note('Two'))
    expect(page.notSaved()).toEqual(['One', 'Two'])
  })
})
