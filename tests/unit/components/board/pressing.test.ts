import { type ComponentProps, createElement, type FunctionComponent, type ReactNode } from 'react'
import { afterAll, expect, it, vi } from 'vitest'
import { InviteDialogContent } from '#components/board/dialogs/invite.tsx'
import { ParticipantList } from '#components/board/dialogs/participant-list.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardLive, CommandDraft } from '#components/board/live/live-board.ts'
import { PhaseBar } from '#components/board/phase-bar.tsx'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import { DoneVotingButton } from '#components/board/voting/voting-progress.tsx'
import type { BoardCommand } from '#lib/board/model/schema'
import type { Board } from '#lib/board/model/state'
import { aBoard, act, by, discussingTea, site, withTopics } from '#tests/unit/board/boards'
import { shownTo } from './cards.ts'

type Props = ComponentProps<'button'>
const buttons: Props[] = []

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

vi.mock('#components/ui/button.tsx', () => ({
  Button: (props: Props) => {
    buttons.push(props)
    return createElement('button', { type: 'button', 'aria-busy': props['aria-busy'] })
  },
}))

const nameOf = ({ 'aria-label': label, children }: Props): string =>
  label ??
  [children]
    .flat(3)
    .filter((part) => typeof part === 'string')
    .join('')

type UnderWay = { command: CommandDraft; place: string }[]

function Page({
  underWay,
  met,
  children,
}: {
  underWay: UnderWay
  met: (live: BoardLive) => void
  children: ReactNode
}) {
  const live = useBoardLive()
  met(live)
  const pending = underWay.map(({ command, place }, at) => ({
    ...{ command: { id: `c${at}`, ...command } as BoardCommand, place },
    ...{ state: 'sending' as const, version: null },
  }))
  if (pending.length > 0) live.store.setPending(pending, false)
  return children
}

/** A part of the board in a person's browser, with pending commands. */
function inHands<P extends object>(
  who: string,
  board: Board,
  part: FunctionComponent<P>,
  props: P,
  underWay: UnderWay = [],
) {
  buttons.length = 0
  let live: BoardLive | undefined
  const met = (made: BoardLive) => {
    live = made
  }
  shownTo(who, board, Page, { underWay, met, children: createElement(part, props) })
  const click = (name: string, detail: number) =>
    buttons
      .find((button) => nameOf(button) === name)
      ?.onClick?.({ detail } as Parameters<NonNullable<Props['onClick']>>[0])
  return {
    click,
    sent: () => live?.store.get().pending.map(({ command: { id: _id, ...order } }) => order) ?? [],
    refused: () => Object.values(live?.store.get().refusals ?? {}).map(({ code }) => code),
    named: (name: string) => buttons.some((button) => nameOf(button) === name),
    busy: () => buttons.filter((button) => button['aria-busy'] === true).map(nameOf),
  }
}

const talking = ['ana', 'bo'].reduce(
  (board, id) => act(board, by(id), { type: 'raise-hand', participantId: id }),
  discussingTea(),
)
const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
const stacking = act(withTopics(aBoard({ stacking: true })), by('mo'), { type: 'set-phase', phase: 'voting' })
const tea = { topicId: 'tea', title: 'Tea', hidden: false }
const invite = { address: 'https://meet.example.org/b/7XK2QD', slug: 'chat', close: () => undefined }

it('sends one command for a double click, whose second half may hit what has taken its place', () => {
  const tries = [
    {
      name: 'Pause',
      page: inHands.bind(null, 'mo', talking, CurrentTopicPanel, {}),
    },
    {
      name: 'Lower Ana’s hand',
      page: inHands.bind(null, 'mo', talking, CurrentTopicPanel, {}),
    },
    { name: 'Raise hand', page: inHands.bind(null, 'mo', talking, CurrentTopicPanel, {}) },
    {
      name: 'Lock board',
      page: inHands.bind(null, 'mo', voting, InviteDialogContent as FunctionComponent<object>, invite),
    },
    { name: 'I’m done', page: inHands.bind(null, 'ana', voting, DoneVotingButton, {}) },
    { name: 'Vote for Tea', page: inHands.bind(null, 'ana', voting, VoteButton as FunctionComponent<object>, tea) },
  ]
  for (const { name, page } of tries) {
    const { click, sent } = page()
    click(name, 1)
    click(name, 2)
    expect([name, sent().length]).toEqual([name, 1])
    // A button pressed by key has a click count of 0.
    const keyed = page()
    keyed.click(name, 0)
    expect([name, keyed.sent().length]).toEqual([name, 1])
  }
})

it('accepts each click on a button that is meant to be pressed repeatedly', () => {
  const clock = inHands('mo', talking, CurrentTopicPanel, {})
  for (const detail of [1, 2, 3]) clock.click('+1 min: add one minute', detail)
  expect(clock.sent()).toHaveLength(3)
  const card = inHands('ana', stacking, VoteButton, tea)
  for (const detail of [1, 2]) card.click('Vote for Tea', detail)
  expect(card.sent()).toHaveLength(2)
})

it('shows progress on the pressed button only, not on others at the same place', () => {
  const busy = <P extends object>(
    who: string,
    board: Board,
    [part, props]: [FunctionComponent<P>, P],
    ...underWay: UnderWay
  ) => inHands(who, board, part, props, underWay).busy()
  const three = act(withTopics(), site, { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy' })
  const make = { command: { type: 'make-moderator' as const, participantId: 'bo' }, place: 'people' }
  expect(busy('mo', three, [ParticipantList, { close: () => undefined }], make)).toEqual(['Make moderator: Bo'])
  const call = { command: { type: 'call-on' as const, topicId: 'tea', participantId: 'bo' }, place: 'hands' }
  expect(busy('mo', talking, [CurrentTopicPanel, {}], call)).toEqual(['Call on Bo'])
  const go = {
    command: { type: 'set-phase' as const, from: 'voting' as const, phase: 'discussing' as const },
    place: 'phase',
  }
  expect(busy('mo', voting, [PhaseBar, {}], go)).toEqual(['Discussing'])
  const park = { command: { type: 'park-topic' as const, topicId: 'tea' }, place: 'topic tea' }
  expect(busy('mo', voting, [VoteButton, tea], park)).toEqual([])
})

it('names what was shown when it was pressed: the timebox, the topic, or the phase the board will be in by then', () => {
  const clock = inHands('mo', talking, CurrentTopicPanel, {})
  for (const name of ['Pause', 'Start thumb vote']) clock.click(name, 1)
  expect(clock.sent()).toMatchObject([{ timeboxId: 'box' }, { timeboxId: 'box' }])
  const speakers = inHands('mo', talking, CurrentTopicPanel, {})
  speakers.click('Next speaker: Ana', 1)
  expect(speakers.sent()).toMatchObject([{ type: 'call-on', topicId: 'tea' }])
  const go = { command: { type: 'set-phase' as const, phase: 'discussing' as const }, place: 'phase' }
  const phases = inHands('mo', voting, PhaseBar, {}, [go])
  phases.click('Collecting', 1)
  expect(phases.sent().at(-1)).toEqual({ type: 'set-phase', phase: 'collecting', from: 'discussing' })
})

it('starts voting at once and keeps the votes, but not during a topic', () => {
  const more = act(withTopics(), by('ana'), { type: 'propose', id: 'cups', title: 'Cups', details: '' })
  const voted = act(more, by('ana'), { type: 'vote', topicId: 'naps' })
  const once = act(discussingTea(voted), by('mo'), { type: 'finish-topic' })
  const running = inHands('mo', act(once, by('mo'), { type: 'start-topic', topicId: 'cups' }), PhaseBar, {})
  running.click('Voting', 1)
  expect(running.refused()).toEqual(['topic-in-progress'])
  const between = inHands('mo', once, PhaseBar, {})
  between.click('Voting', 1)
  expect(between.refused()).toEqual([])
  expect(between.sent()).toEqual([{ type: 'set-phase', phase: 'voting', from: 'discussing' }])
})

it('asks before a moderator steps down', () => {
  const two = act(aBoard(), by('mo'), { type: 'make-moderator', participantId: 'mo' })
  const people = inHands('mo', two, ParticipantList, {})
  people.click('Step down as a moderator', 1)
  expect(people.named('Step down as a moderator')).toBe(true)
  expect(people.sent()).toEqual([])
})

it('does nothing for Next speaker while no hand is up', () => {
  const stage = inHands('mo', discussingTea(), CurrentTopicPanel, {})
  stage.click('Next speaker', 1)
  expect([stage.named('Next speaker'), stage.sent(), stage.refused()]).toEqual([true, [], []])
})
