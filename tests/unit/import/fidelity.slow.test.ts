import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { faultsOf, seenIn, seenInHtml, seenInMarkdown } from '#tests/support/text/fidelity'
import { calendarOf, readFiles } from '#tests/support/text/imports'

// @not-in-check because it converts many generated pages.

const some = <T>(one: fc.Arbitrary<T>, most: number) => fc.array(one, { minLength: 1, maxLength: most })
const name = fc.stringMatching(/^[a-z]{3}[éßя語]?$/).map((letters) => `q${letters}`)
const url = fc
  .tuple(name, fc.constantFrom('', '.html', '/a_b_c', '?a=1&b=2', '/(x)', '#top', '/~ana/', '/a*b'))
  .map(([path, end]) => `https://example.org/docs/${path}${end}`)
const filled = (part: fc.Arbitrary<string>, ...forms: string[]) =>
  fc.tuple(fc.constantFrom(...forms), part).map(([form, text]) => form.replaceAll('$', () => text))
const word = filled(
  name,
  '$',
  '$',
  '$.',
  '$_$',
  '($)',
  '[$]',
  '$ * 2',
  '$&amp;',
  '&lt;$&gt;',
  '$ ~5',
  '$\\d',
  '"$"',
  '$!',
)
const tagged = fc.oneof(
  word,
  url,
  filled(
    word,
    '<b>$</b>',
    '<i>$ </i>',
    '<code>$</code>',
    '$<br>',
    '$<br />\n$',
    '<span class="a">$</span>',
    '<s>$</s>',
  ),
  filled(url, '<a href="$">words</a>', '<a href="$">$</a>', '$<br>'),
)
const marked = fc.oneof(
  tagged,
  filled(name, '**$**', '_$_', '~~$~~', '`$ <b>`', '\\*$\\*', '$\n$', '$  \n$', '***$***'),
  filled(url, '[words]($)', '<$>', '$\nnext', '[**words**]($)'),
)
const lineOf = (part: fc.Arbitrary<string>) => fc.tuple(name, some(part, 5)).map((parts) => parts.flat().join(' '))
const htmlBlock = filled(
  lineOf(tagged),
  ...['<p>$</p>', '<div><h3>$</h3>$</div>', '<ul><li>$<ol><li>$</li></ol></li></ul>', '<blockquote>$</blockquote>'],
  ...['<table><tr><td>$</td><td>$</td></tr></table>', '<dl><dt>$</dt><dd>$</dd></dl>'],
)
const oneLine = lineOf(marked).map((line) => line.replaceAll('\n', ' '))
const block = fc.oneof(
  lineOf(marked),
  htmlBlock,
  filled(
    oneLine,
    '## $',
    '- $\n  - $',
    '1. $\n2. $',
    '> $\n> $',
    '| a | b |\n|---|---|\n| $ | $ |',
    '```\n$\n```',
    '- [ ] $',
  ),
)
const textOf = (blocks: fc.Arbitrary<string>) => some(blocks, 4).map((all) => all.join('\n\n'))

describe('every word and address arrives, and no mark is new,', () => {
  const top = '---\ntitle: A\ndescription: B\n---\n'
  const asValue = (text: string) => text.replace(/[\\,;]/g, '\\$&').replaceAll('\n', '\\n')
  const calendar = (text: string) =>
    calendarOf(['DTSTART:20240302', 'LOCATION:The Pot', `DESCRIPTION:${asValue(text)}`])

  it.each([
    ['an article', block, (text: string) => ({ 'a.md': top + text })],
    ['a note in a vault', block, (text: string) => ({ 'a.md': top + text, '.obsidian/app.json': '{}' })],
    [
      'the notes of a meeting',
      block,
      (text: string) => ({ 'b.md': `# Coffee 2024-03-02\n\n## Tea\n\n${text}\n\n- End` }),
    ],
    ['a calendar', block, (text: string) => ({ 'a.ics': calendar(text) })],
    ['a file of HTML', htmlBlock, (text: string) => ({ 'a.html': top + text })],
  ])('in %s', { timeout: 30_000 }, async (_name, blocks, filesOf) => {
    const property = fc.property(textOf(blocks), async (text) => {
      const { all } = await readFiles(filesOf(text), {
        as: [
          { path: 'a.html', kind: 'page' },
          { path: 'a.md', kind: 'page' },
          { path: 'b.md', kind: 'notes' },
        ],
      })
      const result = seenIn(
        ...all('entry').map(({ markdown }) => renderArticleOrThrow(markdown).tree),
        ...all('event').map(({ summary, notes }) => renderMarkdownOrThrow(notes ?? summary).tree),
      )
      expect(faultsOf(blocks === htmlBlock ? seenInHtml(text) : seenInMarkdown(text), result)).toEqual([])
    })
    await fc.assert(property, { numRuns: 40 })
  })
})
