import { describe, expect, it } from 'vitest'
import { readFiles } from '#tests/support/text/imports'

const page = (text: string, fields = '') => `---\ntitle: Kettles\n${fields}---\n\n${text}`
const markdownOf = async (text: string, name = 'a.md') => (await readFiles({ [name]: text })).all('entry')[0]?.markdown

describe('a name that begins with an underscore', () => {
  it.each(['_posts/_wip-2021-03-08-kettles.md', '_kettles.html'])('makes %s a draft', async (name) => {
    const { all, said } = await readFiles({ [name]: page('Hot.'), 'b.md': '# Cups\n\nThin.' })

    expect(all('entry').map(({ status }) => status)).toEqual(['draft', undefined])
    expect(said).toEqual([expect.stringContaining('name begins with “_”')])
  })

  it('makes a meeting a draft', async () => {
    expect((await readFiles({ '_2021-03-08.md': '# Tea\n\nHot.' })).all('event')).toMatchObject([{ status: 'draft' }])
  })

  it.each([
    { 'blog/_index.de.md': page('Hot.'), '_posts/cups.md': '# Cups\n\nThin.' },
    { '.obsidian/app.json': '{}', '_Home.md': 'Hot.', 'Cups.md': 'Thin.' },
  ])('means nothing for a section’s page, a folder, or in a vault', async (files) => {
    expect((await readFiles(files)).all('entry').map(({ status }) => status)).toEqual([undefined, undefined])
  })
})

describe('unused front matter', () => {
  it.each([
    ['entry', ''],
    ['event', 'date: 2021-03-08\nvenue: Mill\n'],
  ] as const)('is named in remarks and left out of an %s, except for its people', async (kind, fields) => {
    const text = page('- Hot.', `hostId: mill_2\nbackers: [leaf_co]\nspeakers: [Ana, Bo]\nlayout: post\n${fields}`)
    const { all, said } = await readFiles({ 'a.md': text }, { mode: 'online' })

    expect(all(kind)).toMatchObject([
      { [kind === 'entry' ? 'markdown' : 'notes']: '- **speakers:** Ana, Bo\n\n- Hot.' },
    ])
    expect(said).toEqual([
      expect.stringMatching(/^a.md:3 We left out the field “hostId”/),
      expect.stringMatching(/^a.md:4 We left out the field “backers”/),
    ])
  })
})

describe('a template’s variables', () => {
  it.each([
    ['Shops:\n\n{% for shop in site.shops %}\n- {{ shop.name }}\n{% endfor %}', 'Shops:'],
    ['Shops:\n- {{ page.shop }}\n\nMore', 'Shops:\n\nMore'],
    ['By{{- page.author\n | upcase -}}', 'By'],
    ['Type `{{ name }}`\n\n```\n{{ name }}\n```', 'Type `{{ name }}`\n\n```\n{{ name }}\n```'],
    ['{% raw %}Type {{ name }}{% endraw %}{{ other }}', 'Type {{ name }}'],
  ])('are left out of %j, except in code', async (text, markdown) => {
    expect(await markdownOf(page(text))).toBe(markdown)
  })

  it('are left out of HTML, and named with their line', async () => {
    const { all, said } = await readFiles({ 'a.html': page('<p>Hot</p>\n<p>{{ page.heat }}</p>') })

    expect(all('entry')).toMatchObject([{ markdown: 'Hot' }])
    expect(said).toEqual(['a.html:6 We left out the template tag {{ page.heat }}'])
  })

  it('stay in a text that is no template', async () => {
    expect(await markdownOf('# Charts\n\nHelm fills in {{ name }}')).toBe('Helm fills in {{ name }}')
  })

  it('leave the community without a name, rather than with the next heading', async () => {
    const { all } = await readFiles({ 'index.md': page('# {{ site.title }}\n\n## Our story\n\nWe drink tea.') })

    expect(all('text').map(({ field }) => field)).toEqual(['about'])
  })
})

describe('a picture on another site', () => {
  it.each(['![](https://example.org/a.png)', '<img src="https://example.org/a.png" width=50%>'])(
    'is left out and named if it has no description: %s',
    async (picture) => {
      const { all, said } = await readFiles({ 'a.md': page(`Hot\n\n${picture}`) })

      expect(all('entry')).toMatchObject([{ markdown: 'Hot' }])
      expect(said).toEqual([expect.stringMatching(/^a.md:7 The picture https:..example.org.a.png is on another site/)])
    },
  )

  it.each([
    ['![A kettle](https://example.org/a.png)', '![A kettle](https://example.org/a.png)'],
    ['[![](https://example.org/a.png)](https://example.org/talk)', 'https://example.org/talk'],
    ['[![](https://example.org/a.png)Talk](https://example.org/talk)', '[Talk](https://example.org/talk)'],
  ])('says where it leads: %s', async (picture, markdown) => {
    expect(await markdownOf(page(picture))).toBe(markdown)
  })
})
