import * as fc from 'fast-check'
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { ModelRun } from './model-run.ts'

// A typed text is in exactly one place: its field, the outbox, the server, or Not saved.
// This renders the real board against the real rules. Seeded runs type in every kind of field, send, lose requests and
// answers, reload, open tabs and end the session, while a moderator changes phases, merges or removes topics and starts
// over. Each word must end up saved once where it was meant, or shown to its author.

beforeAll(async () => {
  // The board loads these on demand, which fake timers can't wait for.
  await import('#components/board/closing/closed-summary.tsx')
  await import('#components/board/stage/meeting-parts.ts')
  await import('#components/board/dialogs/dialog.tsx')
})

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('BroadcastChannel', undefined)
  vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal)
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
})

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

type Step = (run: ModelRun, choice: number) => Promise<void>

/** Each with how often it comes. */
const steps = {
  type: [8, (run, choice) => run.type(choice)],
  'type a note': [2, (run, choice) => run.type(choice, 'note')],
  send: [4, (run, choice) => run.send(choice)],
  'type and send': [8, (run, choice) => run.type(choice).then(() => run.send(choice))],
  'toggle a card': [3, (run, choice) => run.toggleCard(choice)],
  'edit and type': [5, (run, choice) => run.edit(choice).then(() => run.type(choice))],
  'send and correct': [5, (run, choice) => run.sendAndCorrect(choice)],
  'open the form for a topic': [1, (run) => run.press(/^Propose( a topic)?$/)],
  'close the dialog': [6, (run) => run.closeDialog()],
  'skip or open a question': [1, (run, choice) => run.press(/^(Skip|Next|Answer|One sentence on)/, choice)],
  'send from Not saved': [3, (run, choice) => run.press(/^(Try again|Send)$/, choice)],

  'lose requests': [2, (run) => run.setNetwork('loses-requests')],
  'lose answers': [2, (run) => run.setNetwork('loses-answers')],
  'go online': [4, (run) => run.setNetwork('online')],
  reload: [2, (run) => run.tab.load()],
  'open a second tab': [2, (run) => run.openTab({ closesOthers: false })],
  'close the tab, and scan the code again': [1, (run) => run.openTab({ closesOthers: true })],
  'switch tabs': [3, (run) => run.switchTab()],
  'tell the other tab': [2, (run) => run.tellOtherTabs()],
  'end the session': [1, (run) => run.endSession()],
  'sign in': [3, (run) => run.signIn()],

  'move on': [6, (run, choice) => run.moveOn(choice)],
  'go back': [1, (run, choice) => run.setPhase(choice % 2 ? 'voting' : 'collecting')],
  'close the board': [3, (run) => run.setPhase('closed')],
  'remove a topic': [1, (run, choice) => run.removeTopic(choice)],
  'merge the topic': [1, (run, choice) => run.mergeTopic(choice)],
  'start over': [1, (run) => run.startOver()],
} satisfies Record<string, [number, Step]>

type Planned = [name: keyof typeof steps, choice?: number]

async function play(who: 'ana' | 'bo', plan: Planned[]): Promise<ModelRun> {
  const run = new ModelRun(who)
  try {
    await run.openTab({ closesOthers: true })
    for (const [at, [name, choice = 0]] of plan.entries()) {
      await steps[name][1](run, choice)
      run.expectNothingTwice(`after step ${at}`)
    }
    await run.expectEachTextSavedOrShown()
  } finally {
    await run.end()
  }
  return run
}

const saveCountsOf = (run: ModelRun) => [...run.words.keys()].map((word) => run.savesOf(word).length)

it.each<[string, Planned[], number[]]>([
  [
    'saves a takeaway once that was added offline before a reload',
    [['move on'], ['close the board'], ['lose requests'], ['type and send'], ['reload'], ['go online'], ['send']],
    [1],
  ],
  [
    'shows a note that was on a topic’s card when the closing round began',
    [['move on'], ['move on'], ['toggle a card'], ['type a note', 1], ['close the board']],
    [0],
  ],
  [
    'saves a note that was added offline in a tab that is closed by now',
    [['move on'], ['lose requests'], ['type and send'], ['close the tab, and scan the code again']],
    [1],
  ],
  [
    'shows a note whose topic was removed, and doesn’t save it under the next one',
    [['move on'], ['move on'], ['type a note'], ['remove a topic'], ['move on'], ['send']],
    [0],
  ],
  ['saves a note under the topic on which it was begun', [['move on'], ['type a note'], ['move on'], ['send']], [1]],
  [
    'saves a note whose topic was merged while it was typed, also after the closing',
    [['move on'], ['type a note'], ['merge the topic'], ['close the board'], ['send']],
    [1],
  ],
  [
    'saves a note that was added offline before the closing',
    [['move on'], ['lose requests'], ['type and send'], ['close the board'], ['go online']],
    [1],
  ],
  [
    'keeps a rehearsal’s note from the fresh board, also if it arrives before the page knows',
    [['move on'], ['lose requests'], ['type and send'], ['start over'], ['move on'], ['lose answers'], ['reload']],
    [0],
  ],
  [
    'saves the notes that were on their way when the session ended, once their author is back',
    [['move on'], ['lose requests'], ['type and send'], ['type and send'], ['end the session'], ['go online']],
    [1, 1],
  ],
])('%s', async (_, plan, saveCounts) => {
  expect(saveCountsOf(await play('bo', plan))).toEqual(saveCounts)
})

it('keeps a note that is too long whole and unsent, and says by how much', async () => {
  const run = new ModelRun('bo')
  await run.openTab({ closesOthers: true })
  await run.moveOn(0)

  const [field] = run.tab.fields() as [HTMLTextAreaElement]
  field.value = 'a'.repeat(498)
  await run.type(0)
  await run.send(0)

  const shown = field.form?.textContent
  await run.end()

  expect(shown).toContain('That’s 2 characters too long. The limit is 500.')
  expect([field.value.length, field.hasAttribute('maxlength'), run.site.saved]).toEqual([502, false, []])
})

it('saves each text once where it was meant, or shows it to its author', { timeout: 600_000 }, async () => {
  const names = Object.entries(steps).map(([name, [weight]]) => ({ weight, arbitrary: fc.constant(name) }))
  const step = fc.tuple(fc.oneof(...names), fc.nat(11)) as fc.Arbitrary<Planned>
  const outcomes = new Set<string>()
  // The usual seed reaches every outcome in 18 runs. Another may need more.
  const numRuns = process.env.PROPERTY_SEED ? 60 : 25

  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom('ana', 'bo'),
      fc.array(step, { maxLength: 60, size: 'max' }),
      async (who, plan) => {
        const run = await play(who, plan)
        for (const [word, { kind }] of run.words)
          outcomes.add(`${kind}: ${run.savesOf(word).length ? 'saved' : 'shown'}`)
      },
    ),
    // Shrinking a long run takes many minutes. The failure names its step instead.
    { numRuns, endOnFailure: true },
  )

  // Each of the seven kinds of field has had both outcomes.
  expect([...outcomes].toSorted()).toHaveLength(14)
})
