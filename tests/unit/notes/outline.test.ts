import * as fc from 'fast-check'
import type { RootContent } from 'hast'
import { describe, expect, it } from 'vitest'
import { MAX_TABLES } from '#domains/board/model/state'
import { buildNotesDraftMarkdown } from '#domains/notes/text/rules'
import { takeawaysOf } from '#domains/notes/topics/view'
import { titlesIn } from '#domains/notes/topics/view-other-discussions'
import { type Chapter, factsTextOf, notesOutlineOf, takeawaysWithTopicsOf } from '#domains/notes/topics/view-outline'
import { labelOfPart, shownPartsOf } from '#domains/notes/topics/view-shown-parts'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const url = 'https://example.org/jitter'
const outline = (markdown: string) => notesOutlineOf(renderMarkdownOrThrow(markdown).tree)

const words = (blocks: readonly RootContent[]) => {
  const lines = blocks.flatMap((block) => (block.type === 'element' && block.tagName === 'ul' ? block.children : block))
  return lines.map(textOf).join(' ').replace(/\s+/g, ' ').trim()
}

/** A chapter's parts as readers get them, each with its label or else its kind. */
const parts = (chapter: Chapter | undefined) =>
  shownPartsOf(chapter?.parts ?? []).map((part) => `${labelOfPart(part, true) ?? part.kind}: ${words(part.blocks)}`)

const factsOf = (chapter: Chapter | undefined) => chapter?.topic && factsTextOf(chapter.topic.facts)

describe('the outline of a board’s draft', () => {
  const left = { spentMs: 0, discussedOrder: null, lines: [] }
  const chapters = outline(
    buildNotesDraftMarkdown(
      [
        {
          ...{ title: 'Retry storms', votes: 5, spentMs: 600_000, discussedOrder: 1 },
          ...{ merged: ['Herds'], questions: ['Why 27 requests?'] },
          lines: [
            { kind: 'note', text: 'Three layers.' },
            { kind: 'takeaway', text: 'Retry once.' },
            { kind: 'decision', text: 'No retries in the proxy.' },
            { kind: 'action', text: 'Count layers', owner: 'Ana' },
            { kind: 'link', text: url },
          ],
        },
        { ...left, title: 'Secret', votes: null, spentMs: 1, discussedOrder: 2 },
        { ...left, title: 'Paxos', votes: 2, questions: ['Why?'] },
        { ...left, title: 'Gossip', votes: 0, lines: [{ kind: 'note', text: 'It got (0 votes)' }] },
      ],
      undefined,
      ['Good hour.'],
    ),
  )

  it('has a topic’s question, takeaway and notes, and then its rows', () => {
    expect(parts(chapters[0])).toEqual([
      'question: Together with: Herds Why 27 requests?',
      'Takeaways: Retry once.',
      'text: Three layers.',
      'Decided: No retries in the proxy.',
      'To do: Count layers (Ana)',
      `Links: ${url}`,
    ])
  })

  it('has the votes and minutes as numbers too', () => {
    expect(chapters.flatMap(({ topic }) => topic?.facts ?? [])).toEqual([
      { votes: { count: 5, text: '5 votes' }, time: { minutes: 10, text: '10 minutes' }, table: null },
      { votes: null, time: { minutes: 0, text: 'less than a minute' }, table: null },
    ])
  })

  it('names its topics, also those that weren’t reached', () => {
    expect(chapters.flatMap(titlesIn)).toEqual(['Retry storms', 'Secret', 'Paxos', 'Gossip'])
  })

  it('reads the votes, time, table and question of whatever the draft writes', async () => {
    const anyTopic = fc.record(
      {
        votes: fc.option(fc.nat(200_000)),
        spentMs: fc.oneof(fc.nat(120_000), fc.nat(2 ** 31 - 1)),
        table: fc.integer({ min: 1, max: MAX_TABLES }),
        merged: fc.constant(['Herds']),
      },
      { requiredKeys: ['votes', 'spentMs'] },
    )
    await fc.assert(
      fc.property(anyTopic, (topic) => {
        const draft = buildNotesDraftMarkdown([
          { ...topic, title: 'Raft', questions: ['Why?'], discussedOrder: 1, lines: [] },
        ])
        const [chapter] = outline(draft)
        const facts = /^\*(.*)\*$/m.exec(draft)?.[1]?.replaceAll(', ', ' · ')
        expect([chapter?.topic?.facts.votes?.count ?? null, factsOf(chapter)]).toEqual([topic.votes, facts])
        expect(chapter?.parts.map(({ kind }) => kind)).toEqual(['question'])
      }),
    )
  })

  it('ends with the closing round, and doesn’t say that an unreached topic had no votes', () => {
    expect(parts(chapters[2])).toEqual([
      'Closing round: Good hour.',
      'Not reached: Paxos 2 votes Why? Gossip It got (0 votes)',
    ])
  })
})

describe('the outline of typed notes', () => {
  it.each([
    ['Only words.\n\n- And a list', ['text: Only words. And a list']],
    ['- a\n- Decision: b\n- [ ] c\n- d', ['text: a', 'Decided: b', 'To do: ☐ c', 'text: d']],
    ['a\n**Takeaway:** b\nc', ['text: a', 'Takeaways: b', 'text: c']],
    ['**Takeaway**: at 10:30, *stop*', ['Takeaways: at 10:30, stop']],
    ['**Next steps**\n\n- a\n\nThanks', ['To do: a', 'text: Thanks']],
    ['- [x] a\n- [x] b', ['Done: ☑ a ☑ b']],
    ['## Actions\n\n### Ana\n\n- a\n\n### Bo\n\n- b', ['To do: Ana a Bo b']],
    ['Decisions are hard.\n\n- a', ['text: Decisions are hard. a']],
    ['a\n\n## Actions', ['text: a']],
    [
      '## Raft\n\n- [ ] a\n- b\n- Decision: c\n- Takeaway: d\n- e\n- Takeaway: f',
      ['Takeaways: d f', 'text: b e', 'Decided: c', 'To do: ☐ a'],
    ],
    ['## Raft\n\nBring:\n\n- [ ] a\n\nThat’s all.', ['text: Bring:', 'To do: ☐ a', 'text: That’s all.']],
    ['## Raft\n\n### Logs\n\nDecision: a\n\n### Terms\n\nb', ['text: Logs', 'Decided: a', 'text: Terms b']],
  ])('finds the parts of %j', (markdown, expected) => {
    expect(outline(markdown).flatMap(parts)).toEqual(expected)
  })

  it.each([
    '### Tea\n\n- w1\n- Decision: w2\n- Takeaway: w3\n\n### Coffee\n\n- w4',
    '### w1\n\n#### Decisions\n\n- w2\n\n### w3\n\n#### Takeaways\n\n- w4',
    'Tea:\n\n- w1\n- [ ] w2\n\nCoffee:\n\n- w3\n- Takeaway: w4',
    'We tried w1.\n\n- Decision: w2\n\nThen w3.\n\n- w4',
    '**w1.**\n\nDecision: w2\n\n**w3.**\n\nw4.',
    'w1\nDecision: w2\n\nw3\nTakeaway: w4',
    '- w1:\n- Decision: w2\n- w3:\n- w4',
    '1. w1\n2. [ ] w2\n3. w3\n4. w4',
    '- w1\n\n### Decisions\n\n- w2\n- w3\n\nBecause of w4.',
    '## Summary\n\n### w1\n\nTakeaways:\n\n- w2\n\n### w3\n\nw4',
    'w1\n\n## Takeaways\n\n- w2\n\nw3\n\n## Cups\n\nw4',
  ])('moves no line out from under its subheading or lead-in in %j', (body) => {
    const shown = outline(`## Drinks\n\n${body}`).flatMap(parts).join(' ')
    expect(shown.match(/w\d/g)).toEqual(['w1', 'w2', 'w3', 'w4'])
  })

  it('keeps the numbers of a list with an action', () => {
    const lists = outline('3. a\n7. b\n8. [ ] c\n9. d').flatMap(({ parts }) => parts.flatMap(({ blocks }) => blocks))
    expect(lists.map(({ properties }) => properties.start)).toEqual([3, 8, 9])
  })

  it('marks a short line above a list, but no sentence', () => {
    const [part] = shownPartsOf(outline('Office VPN\n\n- a\n\nWe met.\n\n- b').flatMap(({ parts }) => parts))
    expect(words(part?.blocks.filter(({ properties }) => properties.className) ?? [])).toBe('Office VPN')
  })

  it('leaves takeaways of the whole event above the first topic, and moves later ones to the end', () => {
    const markdown = '## Key takeaways\n\n- a\n\n## Raft\n\nb\n\n## Takeaways\n\n- c\n\n## Paxos\n\nd'
    expect(outline(markdown).flatMap(parts)).toEqual(['Takeaways: a', 'text: b', 'text: d', 'Closing round: c'])
  })

  it('shows every word but the labels, in any order of any two blocks', () => {
    const blocks = [
      ...[
        '# Title',
        '## Raft',
        '### Deep',
        '## Takeaways',
        '### Takeaways',
        '## Not reached',
        '### Actions',
        '### Links',
        'Decisions:',
      ],
      ...['*3 votes, 2 minutes*', '> Why', '- a\n  - b\n- Action: c\n\n  d', '1. e\n2. Takeaway: f', '- [x] g', '---'],
      ...[
        'h\nTODO: i\nj',
        'k[^1]\n\n[^1]: l',
        `[m](${url}) – n`,
        `- [o](${url})\n  - p`,
        '| q |\n|-|\n| r |',
        '```\ns\n```',
      ],
    ]
    const sorted = (text: string) => text.match(/[\p{L}\p{N}]+/gu)?.sort()
    const withoutLabels = (texts: string[]) =>
      sorted(texts.join(' ').replace(/Takeaways?|Not reached|Actions?|Decisions|TODO|Links/g, ''))
    for (const start of ['', '## Topic'])
      for (const markdown of blocks.flatMap((a) => blocks.map((b) => [start, a, b].join('\n\n')))) {
        const { tree } = renderMarkdownOrThrow(markdown)
        const chapters = notesOutlineOf(tree)
        const kept = chapters.flatMap((chapter) => [
          chapter.topic ? `${textOf(chapter.topic.heading)} ${factsOf(chapter)}` : '',
          ...chapter.parts.map(({ blocks }) => words(blocks)),
        ])
        expect(sorted(kept.join(' ')), markdown).toEqual(sorted(words(tree.children)))

        const all = chapters.flatMap(({ parts }) => parts)
        const shown = shownPartsOf(all).map(({ blocks }) => words(blocks))
        const written = all.map(({ blocks }) => words(blocks))
        expect(withoutLabels(shown), markdown).toEqual(withoutLabels(written))
      }
  })
})

it.each([
  ['## Raft\n\n### Takeaways\n\n- One\n- Two\n\n### Links\n\n- Three', ['One', 'Two']],
  ['## Takeaway\n\nOne[^1]\n\n[^1]: Two', ['One']],
  ['- Zero\n- **Takeaway**: One\n\nKey takeaways:\n1. Two', ['One', 'Two']],
  ['Takeaways are good.', []],
])('finds the takeaways of %j', (markdown, expected) => {
  expect(takeawaysOf(renderMarkdownOrThrow(markdown).tree)).toEqual(expected)
})

it('gives each takeaway its topic, with one of each topic first', () => {
  const markdown =
    '## Takeaways\n\n- Come again\n\n## Retries\n\n- Takeaway: Budget\n- Takeaway: Jitter\n\n## Clocks\n\n- Takeaway: They lie'
  const found = takeawaysWithTopicsOf(renderMarkdownOrThrow(markdown).tree, 9)
  expect(found.map(({ text, topic }) => `${topic}: ${text}`)).toEqual([
    'Retries: Budget',
    'Clocks: They lie',
    'Retries: Jitter',
    'null: Come again',
  ])
})

it.each([
  'Takeaway: Retry ~~forever~~ three times',
  'Takeaway: ~~Never retry~~\n\nTakeaway: Retry three times',
  '### Takeaways\n\n- ~~Never retry~~\n- Retry **~~forever~~ three** times',
])('leaves struck words out of a quoted takeaway: %j', (notes) => {
  const { tree } = renderMarkdownOrThrow(`## Retries\n\n${notes}`)

  expect(takeawaysWithTopicsOf(tree, 9)).toEqual([{ text: 'Retry three times', topic: 'Retries' }])
})

it('leaves out the “0 votes” of stored notes, and still reads the rest of that line', () => {
  const [chapter] = outline('## Tea\n\n*0 votes, 4 minutes, table 2*\n\n- Green')
  expect(factsOf(chapter)).toBe('4 minutes · table 2')
})
