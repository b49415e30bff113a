import { type ComponentProps, createElement, type FunctionComponent, isValidElement, type ReactNode } from 'react'
import { afterAll, expect, it, vi } from 'vitest'
import { DiscussionBar } from '#components/board/bar/discussion-bar.tsx'
import { CloseBoardConfirmation } from '#components/board/dialogs/close-board.tsx'
import { Confirmation } from '#components/board/dialogs/confirm.tsx'
import { PersonActions } from '#components/board/dialogs/person-actions.tsx'
import { PhaseTimerForm } from '#components/board/dialogs/phase-timer-form.tsx'
import { ShareSheet } from '#components/board/dialogs/share.tsx'
import { PhaseItems } from '#components/board/header/phase-menu.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardLive, CommandDraft } from '#components/board/live/live-board.ts'
import { boardPlace } from '#components/board/live/places.ts'
import { RaisedHandsSheet } from '#components/board/stage/raised-hands-sheet.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import { DoneVotingButton } from '#components/board/voting/voting-progress.tsx'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, discussingTea, site, withTopics } from '#tests/unit/board/boards'
import { Bar } from '#tests/unit/components/board/support/bar-wrapper'
import { shownTo } from '#tests/unit/components/board/support/render-for-viewer'

type Props = ComponentProps<'button'>
const buttons: Props[] = []

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

// Static markup has no handlers, so record each button's props as it is made.
vi.mock('react/jsx-dev-runtime', async (original) => {
  const runtime = await original<typeof import('react/jsx-dev-runtime')>()
  const jsxDEV: typeof runtime.jsxDEV = (type, props, ...rest) => {
    if (type === 'button') buttons.push(props as Props)
    return runtime.jsxDEV(type, props, ...rest)
  }
  return { ...runtime, jsxDEV }
})

// Dropdowns are always open.
vi.mock('#components/board/parts/dropdown.tsx', () => ({ Dropdown: ({ children }: Props) => children }))

function textOf(node: ReactNode): string {
  if (Array.isArray(node)) return node.map(textOf).join('')
  if (isValidElement<Props>(node)) return textOf(node.props.children)
  return typeof node === 'string' ? node : ''
}

const nameOf = ({ 'aria-label': label, children }: Props): string => label ?? textOf(children)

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
    ids: () => live?.store.get().pending.map(({ command }) => command.id),
    places: () => live?.store.get().pending.map(({ place }) => place) ?? [],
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
const tea = { topicId: 'tea', title: 'Tea' }
const inDialog = { close: () => undefined }

it('sends one command for a double click, whose second half may hit what has taken its place', () => {
  const tries = [
    { name: 'Pause', page: () => inHands('mo', talking, DiscussionBar, {}) },
    { name: 'Take off a minute', page: () => inHands('mo', talking, DiscussionBar, {}) },
    { name: 'Next topic', page: () => inHands('mo', talking, Bar, { of: DiscussionBar }) },
    { name: 'Lower Ana’s hand', page: () => inHands('mo', talking, RaisedHandsSheet, inDialog) },
    { name: 'Raise hand', page: () => inHands('mo', talking, DiscussionBar, {}) },
    { name: 'Lock board', page: () => inHands('mo', voting, ShareSheet, {}) },
    { name: 'I’m done', page: () => inHands('ana', voting, DoneVotingButton, {}) },
    { name: 'Vote for Tea', page: () => inHands('ana', voting, VoteButton, tea) },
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

const bo = { id: 'bo', name: 'Bo', guest: false }

function menuOf<P extends object>(board: Board, part: FunctionComponent<P>, props: P) {
  return (underWay?: UnderWay) => inHands('mo', board, part, props, underWay)
}

it.each([
  ...['Add a minute', 'Take off a minute', 'Start thumb vote', 'Skip topic', 'Finish topic', 'Pause'].map(
    (name) => [name, menuOf(talking, DiscussionBar, {})] as const,
  ),
  ['Collecting', menuOf(voting, PhaseItems, {})],
  ['Start closing round', menuOf(talking, CloseBoardConfirmation, inDialog)],
  ['Park Naps', menuOf(voting, TopicSheet, { topicId: 'naps' })],
  ['Make moderator: Bo', menuOf(voting, PersonActions, { person: bo })],
  ['Call on Bo', menuOf(talking, RaisedHandsSheet, inDialog)],
  ['Lock board', menuOf(voting, ShareSheet, {})],
  ['2 min', menuOf(voting, PhaseTimerForm, inDialog)],
] as const)('sends “%s” once while it waits, and shows that, also in a menu that was opened again', (name, open) => {
  const first = open()
  for (const _press of [1, 2]) first.click(name, 1)
  expect(first.sent()).toHaveLength(1)

  const again = open([{ command: first.sent()[0] as CommandDraft, place: first.places()[0] ?? '' }])
  again.click(name, 1)
  expect(again.busy()).toContain(name)
  expect(again.ids()).toEqual(['c0'])
})

it('takes one answer to a confirmation, and doesn’t offer to cancel one that was sent', () => {
  const command = { type: 'remove-participant', participantId: 'bo' } as const
  const choices = [
    { yes: 'Remove', command },
    { yes: 'Remove all', command: { ...command, words: true as const } },
  ]
  const question = inHands('mo', voting, Confirmation, { text: '', choices, ...inDialog }, [
    { command, place: boardPlace },
  ])

  question.click('Remove all', 1)

  expect(question.ids()).toEqual(['c0'])
  expect([question.named('Cancel'), question.named('Close')]).toEqual([false, true])
})

it('accepts each click on a button that is meant to be pressed repeatedly', () => {
  const clock = inHands('mo', talking, DiscussionBar, {})
  for (const detail of [1, 2, 3]) clock.click('+1 min: add one minute', detail)
  expect(clock.sent()).toHaveLength(3)
  const card = inHands('ana', act(stacking, by('ana'), { type: 'vote', topicId: 'tea' }), VoteButton, tea)
  for (const detail of [1, 2]) card.click('Vote again for Tea', detail)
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
  expect(busy('mo', three, [PersonActions, { person: bo }], make)).toEqual(['Make moderator: Bo'])
  const call = { command: { type: 'call-on' as const, topicId: 'tea', participantId: 'bo' }, place: boardPlace }
  expect(busy('mo', talking, [RaisedHandsSheet, inDialog], call)).toEqual(['Call on Bo'])
  const next = {
    command: { type: 'next-topic' as const, timeboxId: 'box', topicId: 'naps' },
    place: boardPlace,
  }
  expect(busy('mo', talking, [Bar, { of: DiscussionBar }], next)).toEqual(['Next topic'])
  const park = { command: { type: 'park-topic' as const, topicId: 'tea' }, place: boardPlace }
  expect(busy('mo', voting, [VoteButton, tea], park)).toEqual([])
})

it('names what was shown when it was pressed: the timebox, the topic, or the phase the board will be in by then', () => {
  const clock = inHands('mo', talking, DiscussionBar, {})
  for (const name of ['Pause', 'Start thumb vote']) clock.click(name, 1)
  expect(clock.sent()).toMatchObject([{ timeboxId: 'box' }, { timeboxId: 'box' }])
  const speakers = inHands('mo', talking, DiscussionBar, {})
  speakers.click('Next speaker: Ana', 1)
  expect(speakers.sent()).toMatchObject([{ type: 'call-on', topicId: 'tea' }])
  const go = { command: { type: 'set-phase' as const, phase: 'discussing' as const }, place: boardPlace }
  const phases = inHands('mo', voting, PhaseItems, {}, [go])
  phases.click('Collecting', 1)
  expect(phases.sent().at(-1)).toEqual({ type: 'set-phase', phase: 'collecting', from: 'discussing' })
})

it('starts voting at once and keeps the votes, and finishes a running topic unless the room is split', () => {
  const more = act(withTopics(), by('ana'), { type: 'propose', id: 'cups', title: 'Cups', details: '' })
  const voted = act(more, by('ana'), { type: 'vote', topicId: 'naps' })
  const once = act(discussingTea(voted), by('mo'), { type: 'finish-topic' })
  const onCups = act(once, by('mo'), { type: 'start-topic', topicId: 'cups' })
  const running = inHands('mo', onCups, PhaseItems, {})
  running.click('Voting', 1)
  expect(running.sent()).toEqual([
    { type: 'set-phase', phase: 'voting', from: 'discussing', finishTopicId: 'cups', keepUntouched: true },
  ])
  const noted = act(onCups, by('mo'), { type: 'add-line', topicId: 'cups', kind: 'note', text: 'Big' })
  const split = inHands('mo', act(noted, by('mo'), { type: 'set-tables', count: 2 }), PhaseItems, {})
  split.click('Voting', 1)
  expect(split.refused()).toEqual(['topic-in-progress'])
  const between = inHands('mo', once, PhaseItems, {})
  between.click('Voting', 1)
  expect(between.refused()).toEqual([])
  expect(between.sent()).toEqual([{ type: 'set-phase', phase: 'voting', from: 'discussing' }])
})

it('asks before a moderator steps down', () => {
  const two = act(aBoard(), by('mo'), { type: 'make-moderator', participantId: 'mo' })
  const people = inHands('mo', two, PersonActions, { person: { id: 'mo', name: 'Mo', guest: false, moderates: true } })
  people.click('Step down as a moderator', 1)
  expect(people.named('Step down as a moderator')).toBe(true)
  expect(people.sent()).toEqual([])
})

it('has no Next speaker while no hand is up', () => {
  const stage = inHands('mo', discussingTea(), DiscussionBar, {})
  expect([stage.named('Next speaker'), stage.named('Pause')]).toEqual([false, true])
})
