import { describe, expect, it } from 'vitest'
import { readFiles } from '#tests/support/text/imports'

describe('a list of links', () => {
  it('has its headings as tags, and reports what it leaves out', async () => {
    const { all, counts, said } = await readFiles({
      'README.md': `# Awesome Tea

## Contents

- [Videos](#videos)

## Videos

- Brewing
  - ["Hot water" by Ana Lima (2017)](https://example.org/hot) - Why it matters.
- [Cups][cups]: all of them
- [Lost]()

## Kettles

- [Again](https://example.org/hot)
- A whistle - https://example.org/whistle

[cups]: https://example.org/cups`,
    })
    expect(all('resource')).toMatchObject([
      {
        title: 'Hot water',
        author: 'Ana Lima',
        year: 2017,
        type: 'video',
        tags: ['Tea', 'Brewing', 'Kettles'],
        description: 'Why it matters.',
      },
      { title: 'Cups', url: 'https://example.org/cups', description: 'all of them' },
      { title: 'A whistle', url: 'https://example.org/whistle', line: 17 },
    ])
    expect([counts.repeated, said]).toEqual([1, ['README.md:12 “Lost” has no web address, so we left it out.']])
  })

  it('can be long, and keeps its lines and references', async () => {
    const links = Array.from({ length: 1000 }, (_, at) => `- [Link ${at}][${at}]`)
    const urls = links.map((_, at) => `[${at}]: https://example.org/${at}`)
    const { all } = await readFiles({ 'links.md': [...links, '', ...urls].join('\n') })
    expect(all('resource').map(({ line, url }) => [line, url])).toEqual(
      links.map((_, at) => [at + 1, `https://example.org/${at}`]),
    )
  })

  it('can be OPML', async () => {
    const { all, said } = await readFiles({
      'feeds.xml': `<?xml version="1.0"?><opml><body>
<outline text="Tea &amp; more">
  <outline text="Blog" xmlUrl="https://example.org/feed" htmlUrl="https://example.org/"/>
  <outline text="A thought"/>
</outline></body></opml>`,
    })
    expect(all('resource')).toMatchObject([
      { title: 'Blog', url: 'https://example.org/', tags: ['Tea & more'], line: 3 },
    ])
    expect(said).toEqual([expect.stringMatching(/^feeds.xml:4 “A thought”/)])
  })

  const link = { name: 'Blog', url: 'https://example.org/' }
  it.each([[[{ ...link, tags: ['Tea'] }]], [{ Tea: [link] }], [{ data: [{ title: 'Tea', children: [link] }] }]])(
    'can be the JSON %j',
    async (json) => {
      const { all } = await readFiles({ 'links.json': JSON.stringify(json) })
      expect(all('resource')).toMatchObject([{ title: 'Blog', tags: ['Tea'] }])
    },
  )

  it('takes only web addresses, and names the fields that it has no place for', async () => {
    const { found, said } = await readFiles({
      'links.json': JSON.stringify([
        { ...link, logo: 'a' },
        { name: 'Run', url: 'javascript:go()' },
      ]),
    })
    expect([found.resources, said]).toEqual([
      1,
      [expect.stringContaining('logo'), expect.stringContaining('isn’t a web address')],
    ])
  })
})

describe('an article', () => {
  it('takes its facts from the front matter', async () => {
    const { all } = await readFiles({
      'a.md':
        '---\ntitle: "No: 1"\ndate: Jul 17 2024\nauthor: Ana\ntags: [tea, no]\ndraft: true\n---\n# Water\n\nSoft.',
    })
    expect(all('entry')).toMatchObject([
      {
        type: 'article',
        title: 'No: 1',
        day: '2024-07-17',
        author: 'Ana',
        tags: ['tea', 'no'],
        status: 'draft',
        description: 'Soft.',
        markdown: '## Water\n\nSoft.',
      },
    ])
  })

  it('does not say its first sentence twice', async () => {
    const { all } = await readFiles({ 'a.md': '# Tea\n\nIt is a drink, and older than coffee.\n\nMore.' })
    expect(all('entry')).toMatchObject([{ description: 'It is a drink, and older than coffee.', markdown: 'More.' }])
  })

  it('survives front matter that is no YAML', async () => {
    const { all, said } = await readFiles({ 'a.md': '---\nauthor: Ana\ntitle: Tea: a life\n---\nText.' })
    expect([all('entry')[0]?.title, said]).toEqual(['Tea: a life', [expect.stringMatching(/^a.md:3 /)]])
  })

  it.each([
    ['A <b>bold</b> <a href="https://example.org">*link*</a>.', 'A **bold** [*link*](https://example.org).'],
    ['A List<String> and `<b>{% code %}`', 'A List<String> and `<b>{% code %}`'],
    ['<div><script>go()</script><p>One</p><!-- secret --><ul><li>Two</li></ul></div>', 'One\n\n- Two'],
    ['{% include youtube.html id="abcdefghijk" %}', 'https://www.youtube.com/watch?v=abcdefghijk'],
    ['[a](https://example.org/(b) c', '[a](https://example.org/%28b) c'],
    ['[gone](other.md) and [up](#top)', 'gone and up'],
  ])('turns %j into Markdown of the site', async (text, markdown) => {
    expect((await readFiles({ 'a.md': `---\ntitle: A\ndescription: B\n---\n${text}` })).all('entry')).toMatchObject([
      { markdown },
    ])
  })
})

it('keeps the links, tags and pictures of a vault', async () => {
  const { all, said } = await readFiles({
    'Vault/.obsidian/app.json': '{}',
    'Vault/Home.md':
      'See [[Kettle#Use|this]], [[pot]], [[b/Cup]], [[Later]]. #tea\n%%private%%\n\n![[my cup.png|200]] ![[gone.png]]',
    'Vault/Kettle.md': '---\ntitle: The kettle\naliases: [pot]\nmetal: steel\n---\nHot.',
    'Vault/a/Cup.md': 'One\nTwo',
    'Vault/b/Cup.md': 'Three',
    'Vault/files/my cup.png': '',
    '__MACOSX/Vault/._Home.md': '\0',
  })
  expect(all('entry')).toMatchObject([
    {
      markdown:
        'See [[The kettle|this]], [[The kettle|pot]], [[Cup (b)|Cup]], [[Later]]. #tea\n\n![my cup](import:files%2Fmy%20cup.png)',
      tags: ['tea'],
    },
    { title: 'The kettle', markdown: '- **metal:** steel\n\nHot.' },
    { title: 'Cup (a)', markdown: 'One\\\nTwo' },
    { title: 'Cup (b)' },
  ])
  expect(said).toEqual([
    'Home.md:2 We left out a hidden comment.',
    expect.stringMatching(/^Home.md:4 The picture “gone.png”/),
  ])
})

it('reads a vault’s tags that begin with digits, and its names of blocks', async () => {
  const { all } = await readFiles({
    'Vault/.obsidian/app.json': '{}',
    'Vault/Home.md': '#2025-goals and #3d, but not #12 or #1-3. ^2025-plan\n\nHot. ^my-block',
  })
  expect(all('entry')).toMatchObject([{ tags: ['2025-goals', '3d'], markdown: expect.not.stringContaining('^') }])
})

it('takes the links and questions of study notes', async () => {
  const { all } = await readFiles({
    'Tea.txt':
      '[[Water]]\n\nWhat I learned so far.\n\nQuestions\nwhy green??\n\nA [Kettle](https://example.org/k) helps.',
  })
  expect(all('entry')).toMatchObject([{ type: 'study-notes', title: 'Tea', ideas: ['Why green?'] }])
  expect(all('resource')).toMatchObject([{ title: 'Kettle', description: 'A Kettle helps.' }])
})

it.each([
  ['Early majority\n', 'early-majority'],
  ['', null],
])('reads a topic page with the place %j', async (place, stage) => {
  const { all } = await readFiles({
    'a.txt': `Tea\nA drink.\nPosition on the Adoption Curve\n${place}Presentations about Tea\nSteep\nSteep`,
  })
  expect(all('tag')).toMatchObject([{ title: 'Tea', definition: 'A drink.', stage }])
  expect(all('resource')).toMatchObject([{ type: 'talk', title: 'Steep', tags: ['Tea'] }])
})

it('reads the open cards of a Trello board in its order', async () => {
  const { all, said } = await readFiles({
    'board.json': JSON.stringify({
      lists: [
        { id: 'b', name: 'Done', pos: 2 },
        { id: 'a', name: 'To discuss', pos: 1 },
      ],
      cards: [
        { id: '1', idList: 'b', name: 'Cups', idMembersVoted: ['x'] },
        { id: '2', idList: 'a', name: 'Water', desc: 'Soft?', badges: { votes: 3 } },
        { id: '3', idList: 'a', name: 'Old', closed: true },
      ],
      actions: [
        { type: 'createList', data: {} },
        { type: 'commentCard', data: { text: 'Yes', card: { id: '2' } } },
      ],
    }),
  })
  expect(all('topic')).toMatchObject([
    { title: 'Water', details: 'Soft?\n\n> Yes', votes: 3 },
    { title: 'Cups', votes: 1, list: 'Done' },
  ])
  expect(said).toEqual([expect.stringContaining('“Old” is archived')])
})

it('orders a card’s checklist, and says what Trello’s export lacks', async () => {
  const card = {
    id: '1',
    name: 'Cups',
    badges: { comments: 12 },
    attachments: [{ url: 'https://example.org/a', isUpload: true }],
  }
  const checklists = [
    {
      idCard: '1',
      checkItems: [
        { name: 'Dry', pos: 2 },
        { name: 'Wash', pos: 1 },
      ],
    },
  ]
  const { all, said } = await readFiles({ 'board.json': JSON.stringify({ lists: [], cards: [card], checklists }) })
  expect(all('topic')[0]?.details).toContain('- [ ] Wash\n- [ ] Dry')
  expect(said).toEqual([expect.stringContaining('lacks 12 of the comments'), expect.stringContaining('stay at Trello')])
})
