import * as fc from 'fast-check'
import type { Element, Nodes } from 'hast'
import { describe, expect, it } from 'vitest'
import { renderDraft } from '#domains/notes/editing/commands-draft-from-board'
import { buildNotesDraftMarkdown, type DraftTopic } from '#domains/notes/text/rules'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { topicTitlesOf } from '#domains/notes/view'
import { renderMarkdown, renderMarkdownOrThrow } from '#lib/markdown/render'

function aTopic(topic: Partial<DraftTopic> = {}): DraftTopic {
  return { title: 'Tea', votes: 0, spentMs: 0, discussedOrder: null, lines: [], ...topic }
}

function elements(node: Nodes, name: string): Element[] {
  const children = 'children' in node ? node.children.flatMap((child) => elements(child, name)) : []
  return node.type === 'element' && node.tagName === name ? [node, ...children] : children
}

function textOf(node: Nodes): string {
  if (node.type === 'text') return node.value
  return 'children' in node ? node.children.map(textOf).join('') : ''
}

describe('the draft of the notes', () => {
  it('lists topics in order of discussion, with votes, time and notes by kind', () => {
    const markdown = buildNotesDraftMarkdown([
      aTopic({ title: 'Second', votes: 1, spentMs: 20_000, discussedOrder: 2 }),
      aTopic({
        title: 'First',
        votes: 3,
        spentMs: 8 * 60_000,
        discussedOrder: 1,
        lines: [
          { kind: 'action', text: 'Ana writes it up' },
          { kind: 'note', text: 'one' },
          { kind: 'link', text: 'https://example.org/a' },
          { kind: 'takeaway', text: 'Boring is good' },
          { kind: 'note', text: 'two' },
          { kind: 'decision', text: 'We keep it' },
        ],
      }),
    ])
    expect(markdown).toBe(`## First

*3 votes, 8 minutes*

- one
- two

### Takeaways

- Boring is good

### Decisions

- We keep it

### Actions

- Ana writes it up

### Links

- <https://example.org/a>

## Second

*1 vote, less than a minute*
`)
  })

  it('includes owners and due dates of actions, and merged topics', () => {
    const lines = [
      { kind: 'action', text: 'Write it up', owner: 'Ana *', due: '2026-12-01' },
      { kind: 'action', text: 'Try it', due: '2027-01-31' },
    ] as const
    const taken = buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines, merged: ['Green tea', '_Mate_'] })])
    expect(taken).toBe(
      '## Tea\n\n*less than a minute*\n\nTogether with: Green tea; \\_Mate\\_\n\n### Actions\n\n' +
        '- Write it up (Ana \\*, by December 1)\n- Try it (by January 31)\n',
    )
    expect(buildNotesDraftMarkdown([aTopic({ merged: ['Mate'], lines: lines.slice(1) })])).toBe(
      '## Not reached\n\n- Tea\n  - Together with: Mate\n  - [ ] Try it (by January 31)\n',
    )
  })

  it('lists topics that were not discussed by votes, with their notes', () => {
    const markdown = buildNotesDraftMarkdown([
      aTopic({ title: 'Few', votes: 1 }),
      aTopic({ title: 'Many', votes: 4, lines: [{ kind: 'note', text: 'read this first' }] }),
      aTopic({ title: 'Also few', votes: 1 }),
    ])
    expect(markdown).toBe(
      '## Not reached\n\n- Many (4 votes)\n  - read this first\n- Few (1 vote)\n- Also few (1 vote)\n',
    )
  })

  it('quotes the question of each topic, where it adds no topic and no action', () => {
    const questions = ['Is it **safe**?\r\n\r\n## Why\n- [ ] Ask\n```\nopen fence']
    const markdown = buildNotesDraftMarkdown([
      aTopic({ discussedOrder: 1, questions, lines: [{ kind: 'note', text: 'Yes' }] }),
      aTopic({ title: 'Cake', questions: ['Which one?'] }),
    ])
    expect(markdown).toBe(
      '## Tea\n\n*less than a minute*\n\n> Is it **safe**?\n>\n> ## Why\n> - [ ] Ask\n> ```\n> open fence\n\n- Yes\n\n' +
        '## Not reached\n\n- Cake\n  > Which one?\n',
    )
    expect([topicTitlesOf(renderMarkdownOrThrow(markdown).tree), findActionItems(markdown)]).toEqual([['Tea'], []])
  })

  it('leaves out questions before it cuts what was said', () => {
    const topics = [
      aTopic({ discussedOrder: 1, questions: ['Hot? '.repeat(40)], lines: [{ kind: 'note', text: 'Brew' }] }),
      aTopic({ title: 'Cake', questions: ['Sweet? '.repeat(40)] }),
    ]
    const wordsWithin = (longest: number) => [
      ...new Set(buildNotesDraftMarkdown(topics, { longest, links: true }).match(/Hot|Brew|Cake|Sweet/g)),
    ]
    expect([1_000, 400, 200].map(wordsWithin)).toEqual([
      ['Hot', 'Brew', 'Cake', 'Sweet'],
      ['Hot', 'Brew', 'Cake'],
      ['Brew', 'Cake'],
    ])
  })

  it('then drops plain notes from the end, only as many as needed', () => {
    const linesOf = (name: string): DraftTopic['lines'] => [
      ...[1, 2].map((at) => ({ kind: 'note' as const, text: `${name}${at} ${'x'.repeat(200)}` })),
      { kind: 'takeaway', text: `${name}9` },
    ]
    const topics = [
      aTopic({ lines: linesOf('C') }),
      aTopic({ votes: 2, lines: linesOf('B') }),
      aTopic({ discussedOrder: 1, lines: linesOf('A') }),
    ]
    const within = (longest: number) =>
      buildNotesDraftMarkdown(topics, { longest, links: true }, ['Z9'])
        .match(/[A-Z]\d|more/g)
        ?.join(' ')

    expect([1_500, 1_300, 850, 200].map(within)).toEqual([
      'A1 A2 A9 Z9 B1 B2 B9 C1 C2 C9',
      'A1 A2 A9 Z9 B1 B2 B9 C1 C9 more',
      'A1 A2 A9 Z9 B1 B9 C9 more',
      'A9 Z9 B9 C9 more',
    ])
  })

  describe('with 280 long topics that were not reached', () => {
    const notes = [1, 2, 3].map((at) => ({ kind: 'note' as const, text: `Descale ${at}` }))
    const waiting = (lines: DraftTopic['lines'] = []) =>
      Array.from({ length: 280 }, (_, at) =>
        aTopic({ title: `Q${at} ${'about our work '.repeat(9)}`, votes: at, lines }),
      )

    it.each([
      ['nothing', []],
      ['a note', [{ kind: 'note', text: 'Later' }]],
      ['a decision', [{ kind: 'decision', text: 'Later' }]],
    ] as const)('leaves off those with the fewest votes, and says so, if each has %s', (_, lines) => {
      const markdown = buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines: notes }), ...waiting(lines)])

      expect(markdown.match(/Descale \d|Q279|Q100|Q0|more than fits/g)?.join()).toBe(
        'Descale 1,Descale 2,Descale 3,Q279,Q100,more than fits',
      )
      expect(markdown.length).toBeLessThan(36_100)
    })

    it('keeps one that has a note, even with the fewest votes', () => {
      expect(buildNotesDraftMarkdown([...waiting(), aTopic({ votes: 0, lines: notes })])).toContain('Descale 3')
    })

    it('uses all the room for notes if these alone are too long', () => {
      const lines = Array.from({ length: 200 }, () => ({ kind: 'note' as const, text: 'Descale '.repeat(30) }))
      const left = waiting([{ kind: 'decision', text: 'Later' }])
      const markdown = buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines }), ...left])

      expect(markdown).not.toContain('Not reached')
      expect(markdown.length).toBeGreaterThan(35_000)
    })
  })

  it('is empty without topics', () => {
    expect(buildNotesDraftMarkdown([])).toBe('')
  })

  it.each([
    'Who owns it: the team, or us? (Ana asked!)',
    'v1.2 - v1.3 at 10:30 & 50% more + a `#hashtag`'.replaceAll('`', ''),
    'snake_case, C#, ~5 minutes, a < b, 2 * 3 = 6',
    '[DRAFT] What is next...',
    'Write to ana@example.org',
  ])('adds no backslashes to text without markup: %s', (text) => {
    const lines = [{ kind: 'note' as const, text }]
    const markdown = buildNotesDraftMarkdown([aTopic({ title: text, discussedOrder: 1, lines })])
    expect(markdown).toContain(`## ${text}\n`)
    expect(markdown).toContain(`- ${text}\n`)
    expect(elements(renderMarkdownOrThrow(markdown).tree, 'li').map((item) => textOf(item).trim())).toEqual([text])
  })

  const markup = [
    '# <b>Hi</b> [x](javascript:alert(1)) ![y](z) *a* _b_ ~~c~~ `d` | e',
    '1. one',
    '- [ ] two',
    '> three ===',
    '&lt;script&gt; \\* \\[',
    '::: <!-- --> [^1]: four',
    '"Ana *Z*" <img src=x onerror=y>',
  ]
  it.each(markup)('shows typed markup literally: %s', (text) => {
    const lines = [{ kind: 'note' as const, text }]
    const { tree } = renderMarkdownOrThrow(buildNotesDraftMarkdown([aTopic({ title: text, discussedOrder: 1, lines })]))
    const [heading] = elements(tree, 'h2')
    const [item] = elements(tree, 'li')
    expect(heading && textOf(heading)).toBe(text)
    expect(item && textOf(item).trim()).toBe(text)
    for (const name of ['b', 'strong', 'del', 'code', 'img', 'a', 'blockquote', 'script', 'table', 'h1'])
      expect(elements(tree, name), name).toEqual([])
    expect(elements(tree, 'em'), 'the line of votes alone').toHaveLength(1)
  })

  it('links URLs without the punctuation around them', () => {
    const text = 'See https://example.org/Foo_(bar), or (https://example.org/b?c=d&e=f#g). Not https://'
    const lines = [{ kind: 'note' as const, text }]
    const { tree } = renderMarkdownOrThrow(buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines })]))
    expect(elements(tree, 'a').map((link) => link.properties.href)).toEqual([
      'https://example.org/Foo_(bar)',
      'https://example.org/b?c=d&e=f#g',
    ])
  })

  it("links a link note's whole URL, including a text fragment", () => {
    const addresses = [
      'https://en.wikipedia.org/wiki/Apple_Inc.',
      'https://en.wikipedia.org/wiki/Yahoo!',
      'https://en.wikipedia.org/wiki/Lean_(proof_assistant)',
      'https://example.org/page#:~:text=Lean',
      'https://example.org/~ana/?q=a*b,c;',
    ]
    const lines = addresses.map((text) => ({ kind: 'link' as const, text }))
    const { tree } = renderMarkdownOrThrow(buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines })]))
    expect(elements(tree, 'a').map((link) => link.properties.href)).toEqual(addresses)
    const said = [{ kind: 'note' as const, text: 'See https://example.org/page#:~:text=Lean.' }]
    expect(buildNotesDraftMarkdown([aTopic({ discussedOrder: 1, lines: said })])).toContain(
      '- See <https://example.org/page#:~:text=Lean>.',
    )
  })

  it('always renders within the limits, whatever people typed', () => {
    const nasty = ['((((('.repeat(20), '['.repeat(100), '*_`~'.repeat(30), `https://example.org/${'(['.repeat(100)}`]
    const lines = nasty.map((text) => ({ kind: 'note' as const, text }))
    const many = Array.from({ length: 200 }, (_, at) =>
      aTopic({ title: `${nasty[at % 3]} ${at}`, discussedOrder: at + 1, lines }),
    )
    const markdown = buildNotesDraftMarkdown(many)
    const { tree } = renderMarkdownOrThrow(markdown)
    expect(markdown.length).toBeLessThan(37_000)
    expect(textOf(tree)).toContain('There was more than fits here.')
    expect(topicTitlesOf(tree).length).toBeGreaterThan(5)
  })
})

describe('the draft of a board with hostile input', () => {
  const starred = (times: number) => `https://example.org/${'*a'.repeat(times)}`
  const notes = Array.from({ length: 13 }, () => ({ kind: 'note' as const, text: starred(235) }))
  it.each([
    ['notes', [aTopic({ discussedOrder: 1, lines: notes })]],
    ['links', [aTopic({ discussedOrder: 1, lines: notes.map(({ text }) => ({ kind: 'link' as const, text })) })]],
    ['open topics', Array.from({ length: 60 }, () => aTopic({ title: starred(60) }))],
  ])('links URLs full of special characters in %s', (_what, topics) => {
    const rendered = renderMarkdown(buildNotesDraftMarkdown(topics))
    expect(rendered).toMatchObject({ ok: true })
    const [link] = elements(renderDraft(topics).tree, 'a')
    expect(decodeURIComponent(String(link?.properties.href))).toMatch(/^https:\/\/example\.org\/(\*a)+$/)
  })

  it('says if it does not include everything', () => {
    const lines = Array.from({ length: 9000 }, () => ({ kind: 'note' as const, text: 'a' }))
    for (const topics of [
      [aTopic({ title: 'Clocks', discussedOrder: 1, lines })],
      [aTopic({ title: 'Clocks', lines })],
      Array.from({ length: 9000 }, () => aTopic({ title: 'a', discussedOrder: 1 })),
    ])
      expect(textOf(renderDraft(topics).tree)).toMatch(/on the board\./)
  })

  const signs = fc.array(
    fc.constantFrom(
      ...'*_~[]()<>|#=-1.`!\\&:@^"a \n',
      'https://a.b/',
      'http://a_b',
      'www.a.b/',
      'a@b.c',
      '<!--',
      '```',
    ),
    { minLength: 1, maxLength: 12 },
  )
  const typed = (max: number) =>
    fc
      .tuple(signs, fc.nat(max), fc.constantFrom('', 'https://example.org/', 'a '))
      .map(([parts, times, before]) => `${before}${parts.join('').repeat(times + 1)}`.slice(0, max))
  const line = fc.record({
    kind: fc.constantFrom('note', 'takeaway', 'decision', 'action', 'link'),
    text: typed(500),
  })
  const topic = fc.record({
    title: typed(140).map((title) => title.replace(/\s/g, ' ')),
    votes: fc.nat(500),
    spentMs: fc.nat(10_000_000),
    discussedOrder: fc.option(fc.nat(60)),
    lines: fc.array(line, { maxLength: 20 }),
  })

  it('always renders', async () => {
    await fc.assert(
      fc.property(fc.array(topic, { maxLength: 12 }), (topics) => {
        const markdown = buildNotesDraftMarkdown(topics)
        expect(renderMarkdown(markdown).ok).toBe(true)
        expect(renderDraft(topics).markdown).toBe(markdown)
      }),
      { numRuns: 25 },
    )
  }, 60_000)
})
