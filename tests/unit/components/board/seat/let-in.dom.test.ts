import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, type CommandDraft, site as system, withTopics } from '#tests/unit/board/boards'
import { openBoard } from '#tests/unit/components/board/support/open-board'
import { button, click, names, press, text, texts } from '#tests/unit/components/board/support/page'
import { wait } from '#tests/unit/components/board/support/pass'

const join = (name: string): CommandDraft => ({ type: 'join', participantId: name.toLowerCase(), personId: null, name })

/** Bo and Mo read the private notes. Ana, Cy and Di wait. */
function threeWaiting(): Board {
  const arrival = { belongs: true, letIn: true }
  const readers = ['bo', 'mo'].map((participantId): CommandDraft => ({ type: 'arrive', participantId, arrival }))
  const board = withTopics(aBoard({ notesHidden: true }))
  return [join('Cy'), join('Di'), ...readers].reduce((so, draft) => act(so, system, draft), board)
}

type Site = Awaited<ReturnType<typeof openBoard>>['site']

async function arrive(site: Site, name: string): Promise<void> {
  const participantId = name.toLowerCase()
  site.board = act(act(site.board, system, join(name)), system, { type: 'attend', participantId, occasion: 'meeting' })
  await site.moderate({ type: 'renew-code' })
}

const rows = () => texts('.waiting-people li')
const admitted = ({ board }: Site) =>
  [...board.participants.values()].flatMap(({ id, letIn, belonged }) => (letIn && !belonged ? id : []))

describe('Waiting to read the notes', () => {
  it('keeps an answered row in its place, and loses it with a reload', async () => {
    const { site, reload } = await openBoard('mo', threeWaiting())
    await press('Turn down Ana', 'Let in Cy')
    await wait(60_000)
    expect(rows()).toEqual([
      expect.stringMatching(/Ana.*Turned down/),
      expect.stringMatching(/Cy.*Can read notes/),
      expect.stringMatching(/Di.*Let in/),
    ])
    expect(admitted(site)).toEqual(['cy'])

    await reload()
    expect(rows()).toEqual([expect.stringContaining('Di')])
  })

  it('drops the name on another reader’s page, whose Let all in leaves it out', async () => {
    const { site } = await openBoard('bo', threeWaiting())
    expect(names()).not.toContain('Turn down Ana')

    await site.moderate({ type: 'turn-down', participantIds: ['ana'] })
    expect(rows()[0]).toBe('No longer waiting')
    await press('Let all in')
    expect(admitted(site)).toEqual(['cy', 'di'])
  })

  it('puts newcomers below the answered rows, and Let all in waits until they could be read', async () => {
    const { site } = await openBoard('mo', threeWaiting())
    await press('Let all in')
    for (const name of ['Ed', 'Flo']) await arrive(site, name)
    await wait(2_000)
    await click(button('Let all in'))
    expect([rows().length, admitted(site)]).toEqual([5, ['ana', 'cy', 'di']])

    await wait(1_000)
    await press('Let all in')
    expect(admitted(site)).toHaveLength(5)
    await wait(5_000)
    expect(rows()).toEqual([])
  })
})

describe('the list of people', () => {
  it('lets a moderator let in someone who was turned down', async () => {
    const { site } = await openBoard('mo', threeWaiting())
    await press('Turn down Ana', /People on this board/, 'Let in anyway: Ana')
    expect(admitted(site)).toEqual(['ana'])
    expect(text('.person-row')).toContain('Can read notes')
  })

  it('ignores a press just after its rows have moved', async () => {
    const { site } = await openBoard('mo', threeWaiting())
    await press(/People on this board/)
    await arrive(site, 'Ed')
    await wait(2_000)
    await click(button('Let in Ed'))
    expect(admitted(site)).toEqual([])

    await wait(1_000)
    await click(button('Let in Ed'))
    expect(admitted(site)).toEqual(['ed'])
  })
})

describe('a closed board', () => {
  const closed = () => act(threeWaiting(), by('mo'), { type: 'set-phase', phase: 'closed' })

  it('lets a moderator remove someone, and let them back in', async () => {
    const { site } = await openBoard('mo', closed())
    await press(/People on this board/, 'More for Cy (guest)', 'Remove Cy from the board', 'Remove')
    expect(site.board.participants.get('cy')?.removedAt).not.toBeNull()

    await press(/People on this board/, 'Let Cy back in')
    expect(site.board.participants.get('cy')?.removedAt).toBeNull()
  })

  it('has Share for a moderator, without an invitation to join or a lock', async () => {
    await openBoard('mo', closed(), { event: { joinAddress: 'https://meet.example.org/b/tea' } })
    await press('Menu', 'Share')
    expect(text('dialog[open]')).toContain('This board is closed.')
    expect(text('dialog[open]')).not.toMatch(/Anyone can join|Lock board/)
  })
})
