import { describe, expect, it } from 'vitest'
import { markdownOfPastedHtml } from '#lib/markdown/pasted-html'

const convert = (html: string) => markdownOfPastedHtml(html, '')

describe('Google Docs', () => {
  const copied = (html: string) =>
    `<meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1">${html}</b><br class="Apple-interchange-newline">`
  const run = (words: string, style = 'font-weight:400;') =>
    `<span style="font-size:11pt;${style}white-space:pre;white-space:pre-wrap;">${words}</span>`
  const item = (level: number, words: string) =>
    `<li dir="ltr" style="white-space:pre;" aria-level="${level}"><p dir="ltr" role="presentation">${run(words)}</p></li>`
  const bold = 'font-weight:700;'

  it('keeps headings, links and emphasis, and makes nothing else bold', () => {
    const link = `<a href="https://example.org/a_b">${run('the paper', 'text-decoration:underline;')}</a>`
    const emphasis = run('very ', bold) + run('good ', bold) + run('now', 'text-decoration:line-through;')

    expect(
      convert(copied(`<h2>${run('Clocks', bold)}</h2><br><p>${run('Read ')}${link}${run(', ')}${emphasis}</p>`)),
    ).toBe('## Clocks\n\nRead [the paper](https://example.org/a_b), **very good** ~~now~~')
  })

  it.each([
    ['a list inside a list', `<ol>${item(1, 'Tea')}<ul>${item(2, 'Green')}</ul>${item(1, 'Coffee')}</ol>`],
    ['lists in a row', `<ol>${item(1, 'Tea')}</ol><ul>${item(2, 'Green')}</ul><ol start="2">${item(1, 'Coffee')}</ol>`],
  ])('nests %s', (_, html) => {
    expect(convert(copied(html))).toBe('1. Tea\n   - Green\n2. Coffee')
  })

  it('keeps items that were copied without their parent', () => {
    expect(convert(copied(`<ul><ul>${item(2, 'Green')}${item(2, 'Black')}</ul>${item(1, 'Coffee')}</ul>`))).toBe(
      '- Green\n- Black\n- Coffee',
    )
  })

  it('leaves out pictures, which come as data', () => {
    expect(convert(copied(`<h2>Tea</h2><p><img src="data:image/png;base64,AAAA"></p>`))).toBe('## Tea')
  })
})

describe('Word', () => {
  const copied = (html: string) =>
    `<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><title>Minutes</title>
<!--[if gte mso 9]><xml><o:AllowPNG/></xml><![endif]--><style><!-- p.MsoNormal {margin:0cm;} --></style></head>
<body lang=EN-US><!--StartFragment-->\n${html}\n<!--EndFragment--></body></html>`
  const item = (level: number, marker: string, words: string) =>
    `<p class=MsoListParagraph style='text-indent:-18.0pt;mso-list:\nl0 level${level} lfo1'><![if !supportLists]><span><span
style='mso-list:Ignore'>${marker}<span>&nbsp;&nbsp; </span></span></span><![endif]>${words}<o:p></o:p></p>\n\n`

  it('makes lists of its paragraphs, and joins the lines of its source', () => {
    const bullets = item(1, '·', 'Tea\nand milk') + item(2, 'o', 'Green') + item(1, '·', 'Coffee')
    const steps = item(1, '3.', 'Boil') + item(2, 'a.', 'Wait') + item(1, '4.', 'Pour')
    const empty = '<p class=MsoNormal><o:p>&nbsp;</o:p></p>'

    expect(convert(copied(`<h1><a name="_Toc1">Drinks</a></h1>\n${bullets}${empty}${steps}`))).toBe(
      '## Drinks\n\n- Tea and milk\n  - Green\n- Coffee\n\n3. Boil\n   1. Wait\n4. Pour',
    )
  })

  it('on the web, marks headings by role, and gives each item a list', () => {
    const item = (level: number, words: string) =>
      `<div class="ListContainerWrapper"><ul role="list"><li data-aria-level="${level}"><p><span>${words}</span><span class="EOP">&nbsp;</span></p></li></ul></div>`

    expect(
      convert(
        `<div><p role="heading" aria-level="3">Drinks</p></div><div>${item(1, 'Tea')}</div><div>${item(2, 'Green')}</div>`,
      ),
    ).toBe('### Drinks\n\n- Tea\n  - Green')
  })
})

it('keeps Notion’s lists and to-dos', () => {
  const list = '<ul>\n<li>Tea\n<ul>\n<li>Green</li>\n</ul>\n</li>\n<li>[x]  Boil</li>\n<li>[ ]  Pour</li>\n</ul>'

  expect(convert(`<h1>Drinks</h1>\n<h2>Hot</h2>\n${list}\n<!-- notionvc: 1 -->`)).toBe(
    '## Drinks\n\n### Hot\n\n- Tea\n  - Green\n- [x] Boil\n- [ ] Pour',
  )
})

it.each([
  ['a heading with its anchor', '<h3>Tea<a href="https://example.org/#tea"><svg></svg></a></h3>', '### Tea'],
  ['a list in a list', '<ul><li>Tea</li><ul><li>Green</li></ul><li>Milk</li></ul>', '- Tea\n  - Green\n- Milk'],
  ['items without their list', '<li>Tea</li><li>Milk</li>', '- Tea\n- Milk'],
  ['checkboxes', '<ul><li><input type="checkbox" checked> Boil</li></ul>', '- [x] Boil'],
  ['code', '<h2>Run</h2><pre><code>a *b*\n  c</code></pre>', '## Run\n\n```\na *b*\n  c\n```'],
  [
    'a table',
    '<h2>Cups</h2><table><tr><td>Tea</td></tr><tr><td>2</td></tr></table>',
    '## Cups\n\n| Tea |\n| - |\n| 2 |',
  ],
  ['line breaks', '<h2>Tea</h2><p>Hot<br>Cold</p>', '## Tea\n\nHot\\\nCold'],
  ['signs', '<ul><li>a_b, [[Tea]], 2 * 3 &lt; 7, *not bold*</li></ul>', '- a_b, [[Tea]], 2 \\* 3 < 7, \\*not bold\\*'],
  ['emoji as pictures', '<h2>Tea <img src="https://example.org/1.png" alt="🍵"></h2>', '## Tea 🍵'],
  ['links that lead nowhere', '<h2><a href="javascript:go()">Tea</a> <a href="#_ftn1">1</a></h2>', '## Tea 1'],
  [
    'a link that Outlook has wrapped with its reader’s address',
    '<a href="https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fexample.org%2Fa&amp;data=ana%40example.org">Tea</a>',
    '[Tea](https://example.org/a)',
  ],
  ['scripts', '<h2>Tea</h2><script>go()</script>', '## Tea'],
])('converts a web page with %s', (_, html, markdown) => {
  expect(convert(html)).toBe(markdown)
})

it.each([
  [
    'Markdown from VS Code',
    '<div style="white-space: pre;"><div><span style="font-weight: bold;">## Tea</span></div></div>',
    '## Tea',
  ],
  ['code with numbered lines', '<pre><ol><li>a *b*</li></ol></pre>', 'a *b*'],
  ['code with links', '<pre><a href="https://example.org/String">String</a> a</pre>', 'String a'],
  [
    'Markdown with a linked address',
    '<p>## Tea</p><p><a href="https://example.org/">https://example.org</a></p>',
    '## Tea\nhttps://example.org',
  ],
  [
    'an address that comes with its page’s title',
    '<a href="https://example.org/a">A page</a>',
    'https://example.org/a',
  ],
  ['HTML that is nested too deeply', `${'<div>'.repeat(300)}<h2>Tea</h2>`, 'Tea'],
])('leaves %s as plain text', (_, html, plain) => {
  expect(markdownOfPastedHtml(html, plain)).toBeNull()
})
