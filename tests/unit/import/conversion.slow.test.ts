import { describe, expect, it } from 'vitest'
import { calendarOf, readFiles } from '#tests/support/text/imports'

const page = async (text: string, name = 'a.md') => {
  const { all, said } = await readFiles({ [name]: `---\ntitle: A\ndescription: B\n---\n${text}` })
  return { markdown: all('entry')[0]?.markdown, said }
}
const described = async (text: string) => {
  const lines = ['SUMMARY:Tea', 'DTSTART:20240302', 'LOCATION:The Pot', `DESCRIPTION:${text.replaceAll('\n', '\\n')}`]
  return (await readFiles({ 'a.ics': calendarOf(lines) })).all('event')[0]?.summary
}

describe('Markdown', () => {
  it.each([
    'snake_case, 2 * 3, [sic], Q&A, a < b, ~5 min, C:\\dir, ana@example.org, www.example.org',
    'See https://example.org/a_b_c?x=1&y=2, or [[Some page|this_one]].',
    '3. three\n7. seven',
    '- [x] done\n- [ ] open\n  - inner',
    'A claim.[^1]\n\n[^1]: Its source.',
    '\\*Not\\* emphasis, but [[Linked]]',
    '| a | b |\n| - | - |\n| [[Page\\|words]] | `x` |',
    'Call handlers[i]\\(event) on the <table> element.',
  ])('stays as it is in %j', async (text) => expect((await page(text)).markdown).toBe(text))

  it('keeps an address at the end of a line whole', async () => {
    const { all } = await readFiles({ 'a.txt': 'Some notes\n\nOne - https://example.org/a.html\nTwo' })
    expect(all('entry')[0]?.markdown).toContain('One - <https://example.org/a.html>\\\nTwo')
  })

  it.each([
    ['A ==bright== idea.^[Says who] ^a1b2c3', 'A **bright** idea. (Says who)'],
    [':::info\n- Soft\n:::\n\n:::spoiler The answer\nHot.\n:::', '- Soft\n\n**The answer**\nHot.'],
    ['> > [!my-note]- Title\n> >\n> > Text', '> > **Title**\n> >\n> > Text'],
    ['https://example.org/a\\_b', 'https://example.org/a_b'],
  ])('of other programs, %j, becomes the site’s', async (text, markdown) => {
    expect((await page(text)).markdown).toBe(markdown)
  })

  it('follows the links of Jekyll and Hugo, and reads only the top of TOML', async () => {
    const { all } = await readFiles({
      'a.md': `+++\ntitle = "A"\ndescription = "B"\n[menu]\ntitle = "Menu"\n+++\n[x]({{< ref "b.md" >}}) [y]({% post_url b %}) ![z]({{ "/c.png" | relative_url }})`,
      'b.md': '# Other\n\nText.',
      'c.png': '',
    })
    expect(all('entry')[0]).toMatchObject({ title: 'A', markdown: '[[Other|x]] [[Other|y]] ![z](import:c.png)' })
  })
})

describe('HTML', () => {
  it.each([
    ['<p>One<br />\nTwo<br></p>', 'One\\\nTwo'],
    ['<aside>\nBring a **mug**.\n\n</aside>', 'Bring a **mug**.'],
    ['<ol><li>Propose</li><li>Vote</li></ol>', '1. Propose\n2. Vote'],
    ['<pre><code>make\n\n# run it</code></pre>', '```\nmake\n\n# run it\n```'],
    [
      '<table><caption>Teas</caption><tr><td>a</td></tr>\n\n    <tr><td>b</td></tr></table>',
      'Teas\n\n| a |\n| - |\n| b |',
    ],
    ['<table><tr><td><h3>News</h3><ul><li>One</li></ul></td></tr></table>', '## News\n\n- One'],
    [
      'A <b>bold </b>word <a href=https://example.org/?a=1>here</a>',
      'A **bold** word [here](https://example.org/?a=1)',
    ],
    ['<iframe src="https://example.org/v"></iframe>', '[Embedded media](https://example.org/v)'],
  ])('in %j keeps its meaning', async (html, markdown) => expect((await page(html)).markdown).toBe(markdown))

  it('can be a whole file', async () => {
    const { all, said } = await readFiles({
      'a.html':
        '<!DOCTYPE html>\n<html><head><title>Coffee 2024-03-02</title><style>p {}</style></head>\n<body><nav>Home</nav><h2>Water</h2><ul><li>soft *is* best</li></ul></body></html>',
    })
    expect(all('event')).toMatchObject([{ title: 'Coffee', notes: '## Water\n\n- soft \\*is\\* best' }])
    expect(said[0]).toBe('a.html:3 We left out the menus of this page.')
  })

  it('is not parsed if it’s nested without end', async () => {
    expect((await page('<div>'.repeat(100_000), 'a.html')).said[0]).toContain('too nested')
  })
})

describe('a hidden comment', () => {
  it.each([
    '%%secret%%',
    '%%\nsecret\n\nsecret\n%%',
    '<!-- secret\n\nsecret -->',
    '{% comment %}secret{% endcomment %}',
    '{/* secret */}',
    '\n[comment]: <> (secret)\n',
    '<div hidden>\n\n<div>secret</div>\n\nsecret\n\n</div>',
    '<span style="display: none">secret</span>',
  ])('such as %j never arrives, and is listed', async (comment) => {
    const { markdown, said } = await page(`\`\`\`mermaid\n%% a note\n\`\`\`\n\nBefore ${comment} after`)
    expect(markdown).toMatch(/^```mermaid\n%% a note\n```\n\nBefore\s+after$/)
    expect(said).toEqual([expect.stringContaining('hidden comment')])
  })

  it('that is never closed hides the rest', async () => {
    expect((await page('Up 5%% today\n\n%% secret\n\nsecret')).markdown).toBe('Up 5%% today')
  })

  it('leaves a calendar too', async () => expect(await described('Tea<!-- secret -->')).toBe('Tea'))
})

it('reads the Markdown of Meetup’s calendars', async () => {
  expect(await described('Club\nWe **choose**.\n\n* Locks\n\nIn [our chat](https://example.org/chat).')).toBe(
    'Club\nWe **choose**.\n\n- Locks\n\nIn [our chat](https://example.org/chat).',
  )
})

it('takes a picture out of the text that it’s embedded in', async () => {
  const picture = `![][image1]\n\n[image1]: <data:image/png;base64,${'QUJD'.repeat(50_000)}>`
  expect((await page(picture)).markdown).toMatch(/^!\[\]\(import:picture-\w+\.png\)$/)
})

describe('a long file', () => {
  const lines = (count: number) => '- a line of notes that goes on\n'.repeat(count)

  // Parsing all of it takes several times the time limit of a test.
  it('is left out without being parsed', async () => {
    const { said } = await readFiles({ 'a.md': `# Notes 2024-03-14\n\n${lines(150_000)}` }, { mode: 'online' })
    expect(said).toEqual([expect.stringContaining('more than 40,000 characters')])
  })

  it('keeps the meetings after one that is too long', async () => {
    const { all } = await readFiles({ 'a.md': `## 2024-03-14\n\n${lines(6000)}\n## 2024-04-14\n\n${lines(400)}` })
    expect(all('event')).toMatchObject([{ date: '2024-04-14', notes: lines(400).trim() }])
  })
})
