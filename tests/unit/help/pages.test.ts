import { toHtml } from 'hast-util-to-html'
import { expect, it } from 'vitest'
import { listManualFiles, readManualPicture } from '#lib/help/files'
import { getHelpPage } from '#lib/help/pages'
import { renderHelpPage } from '#lib/help/render'

const htmlOf = (text: string, folder = '.') => toHtml(renderHelpPage(text, folder).tree)

it.each([
  ['.', 'board.md#rules', '<a href="/help/board#rules">a</a>'],
  ['.', 'decisions/', '<a href="/help/decisions">a</a>'],
  ['.', '#rules', '<a href="#rules">a</a>'],
  ['.', 'https://example.org/a.md', '<a href="https://example.org/a.md">a</a>'],
  ['.', '../README.md', '<span>a</span>'],
  ['decisions', '../README.md', '<a href="/help">a</a>'],
  ['decisions', '../../lib/paths.ts', '<span>a</span>'],
])('rewrites a link from %s to %s', (folder, link, html) =>
  expect(htmlOf(`[a](${link})`, folder)).toBe(`<p>${html}</p>`),
)

it('gives headings the anchors of GitHub, counting the title', () => {
  expect(renderHelpPage('# Notes\n## Notes\n### It’s `here`?', '.').contents).toEqual([
    { id: 'notes-1', text: 'Notes', parts: [{ id: 'its-here', text: 'It’s here?' }] },
  ])
})

it('folds diagrams, sizes pictures and drops HTML', () => {
  expect(htmlOf('```mermaid\nflowchart\n```')).toMatch(/^<details.*<pre>.*flowchart/)
  expect(htmlOf('```sh\nls\n```')).toMatch(/^<pre>/)
  expect(htmlOf('![A phone](pictures/phone.png)')).toMatch(/alt="A phone" width="390" height="640"/)
  expect(htmlOf('<script>1</script>')).toBe('')
})

it.each(['../README', '../docs/board', 'board.md', 'pictures', '*', '..', '../board.md', '../../public/icon-192.png'])(
  'has nothing at %s',
  (name) => expect([getHelpPage(name), readManualPicture(name)]).toEqual([null, null]),
)

it('has no picture that is taller than a phone’s screen, except those of a whole wide page', () => {
  const tall = listManualFiles().filter((file) => {
    const picture = readManualPicture(file.replace('pictures/', ''))
    return picture && picture.height > 640 && picture.width < 1200
  })

  expect(tall).toEqual([])
})
