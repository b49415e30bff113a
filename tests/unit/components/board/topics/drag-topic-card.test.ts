import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { startDraggingTopicCard } from '#components/board/topics/drag-topic-card.ts'

beforeEach(() => {
  for (const [name, value] of Object.entries({ scrollY: 0, innerHeight: 800, scrollBy: () => undefined }))
    vi.stubGlobal(name, value)
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => draw())
})
afterEach(() => void vi.unstubAllGlobals())

/** A vertical list of cards, each 100 px high. `order` may change while one is dragged. */
function aList(names: string[]) {
  const order = [...names]
  const list = { closest: () => null, querySelectorAll: () => order.map((name) => cards.get(name)) }
  const cards = new Map(
    names.map((name) => {
      const getBoundingClientRect = () => {
        const top = order.indexOf(name) * 100
        return { left: 0, right: 400, top, bottom: top + 99 }
      }
      const card = {
        name,
        dataset: {} as Record<string, string>,
        style: {},
        parentElement: list,
        getBoundingClientRect,
      }
      return [name, card] as const
    }),
  )
  const cardOf = (name: string) => cards.get(name) as unknown as HTMLElement
  return { order, cards, cardOf }
}
const at = (clientY: number) => ({ clientX: 50, clientY })

it('drops a card beside the one that it was moved to', () => {
  const { cards, cardOf } = aList(['tea', 'naps', 'cats'])
  const down = startDraggingTopicCard(cardOf('tea'), at(150))
  down?.moveTo(at(250))
  expect(cards.get('cats')?.dataset).toEqual({ drop: 'after' })
  expect(down?.end()).toEqual({ card: cards.get('cats'), side: 'after' })
  expect(cards.get('cats')?.dataset).toEqual({})
  const up = startDraggingTopicCard(cardOf('cats'), at(250))
  up?.moveTo(at(150))
  expect(up?.end()).toMatchObject({ card: { name: 'naps' }, side: 'before' })
})

it('drops it beside the card that was shown there, even if the list has changed in the meantime', () => {
  const { order, cardOf } = aList(['tea', 'naps', 'cats', 'dogs'])
  const drag = startDraggingTopicCard(cardOf('dogs'), at(350))
  drag?.moveTo(at(260))
  order.splice(0, 4, 'dogs', 'naps', 'cats')
  drag?.moveTo(at(270))
  expect(drag?.end()).toMatchObject({ card: { name: 'cats' }, side: 'after' })
})

it('leaves it in place if it was not moved, or if there is no other card', () => {
  const { cardOf } = aList(['tea', 'naps'])
  const pressed = startDraggingTopicCard(cardOf('tea'), at(50))
  pressed?.moveTo(at(52))
  expect(pressed?.end()).toBeNull()
  const away = startDraggingTopicCard(cardOf('tea'), at(50))
  away?.moveTo(at(150))
  away?.moveTo(at(700))
  expect(away?.end()).toBeNull()
})
