import { history, undo } from '@codemirror/commands'
import { markdownLanguage } from '@codemirror/lang-markdown'
import { EditorView } from '@codemirror/view'
import { expect, it, onTestFinished, vi } from 'vitest'
import { pasteFormatted } from '#components/editor/paste-formatted.ts'
import * as converter from '#lib/markdown/pasted-html'

const link = { 'text/plain': 'a page', 'text/html': '<a href="https://example.org/">a page</a>' }
const list = { 'text/plain': 'Tea\r\nMilk', 'text/html': '<ul><li>Tea</li><li>Milk</li></ul>' }
const linkMarkdown = '[a page](https://example.org/)'

/** An editor whose converter is still on its way. `«` and `»` mark the selection. */
function anEditor(marked: string) {
  const loading = Promise.withResolvers<typeof converter>()
  const load = vi.fn(() => loading.promise)
  const view = new EditorView({
    doc: marked.replace(/[«»]/g, ''),
    selection: { anchor: marked.indexOf('«'), head: marked.indexOf('»') - 1 },
    extensions: [history(), markdownLanguage, pasteFormatted(load)],
  })
  onTestFinished(() => view.destroy())

  const paste = (copied: Record<string, string>) => {
    const clipboardData = new DataTransfer()
    for (const [type, data] of Object.entries(copied)) clipboardData.setData(type, data)
    view.contentDOM.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }))
  }
  const settle = (how: () => void) => {
    how()
    return new Promise(setImmediate)
  }

  return {
    view,
    load,
    paste,
    type: (text: string) => view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type' }),
    arrive: () => settle(() => loading.resolve(converter)),
    fail: () => settle(() => loading.reject(new Error('Offline'))),
    text: () => view.state.doc.toString(),
  }
}

it('replaces the selection, and one Undo brings that back', async () => {
  const { view, paste, type, arrive, text } = anEditor('See «this».')
  paste(link)
  await arrive()
  type('!')
  expect(text()).toBe(`See ${linkMarkdown}!.`)

  undo(view)
  undo(view)
  expect([text(), undo(view)]).toEqual(['See this.', false])
})

it('keeps what is typed while the converter loads, and the cursor', async () => {
  const { view, paste, type, arrive, text } = anEditor('See «»')
  paste(link)
  type(' to')
  await arrive()
  expect(text()).toBe(`See ${linkMarkdown} to`)
  expect(view.state.selection.main.head).toBe(text().length)

  undo(view)
  expect(text()).toBe('See  to')
})

it('converts each of two pastes that wait', async () => {
  const { paste, arrive, text } = anEditor('«»')
  paste(link)
  paste(link)
  await arrive()

  expect(text()).toBe(linkMarkdown + linkMarkdown)
})

it('keeps the plain text if the converter can’t be loaded', async () => {
  const { paste, fail, text } = anEditor('«»')
  paste(list)
  await fail()

  expect(text()).toBe('Tea\nMilk')
})

it.each([
  ['edited', (view: EditorView) => view.dispatch({ changes: { from: 2, to: 3, insert: 'c' } }), 'a cage'],
  ['taken back', undo, ''],
])('leaves a paste alone that was %s meanwhile', async (_, change, expected) => {
  const { view, paste, arrive, text } = anEditor('«»')
  paste(link)
  change(view)
  await arrive()

  expect(text()).toBe(expected)
})

it.each([
  ['Drinks:«»Cakes', list, 'Drinks:\n\n- Tea\n- Milk\n\nCakes'],
  ['Drinks:\n\n«»\n\nCakes', list, 'Drinks:\n\n- Tea\n- Milk\n\nCakes'],
  ['- Coffee\n- «»', list, '- Coffee\n- Tea\n- Milk'],
  ['- Coffee\n  - «»\n- Cakes', list, '- Coffee\n  - Tea\n  - Milk\n- Cakes'],
  ['## «»', { 'text/plain': 'Tea', 'text/html': '<h2>Tea</h2>' }, '## Tea'],
  ['We like «».', { 'text/plain': 'Tea', 'text/html': '<ul><li>Tea</li></ul>' }, 'We like Tea.'],
  ['See«»now', { 'text/plain': ' a page ', 'text/html': ` ${link['text/html']} ` }, `See ${linkMarkdown} now`],
])('fits a paste into %j', async (before, copied, after) => {
  const { paste, arrive, text } = anEditor(before)
  paste(copied)
  await arrive()

  expect(text()).toBe(after)
})

it.each([
  ['plain text', '«»', { 'text/plain': '## Tea' }, '## Tea'],
  ['code from an editor', '«»', { 'text/plain': 'a *b*', 'text/html': '<div><span>a *b*</span></div>' }, 'a *b*'],
  ['an address', '«»', { ...link, 'text/plain': 'https://example.org/' }, 'https://example.org/'],
  ['a paste into an open fence', '```\n«»', list, '```\nTea\nMilk'],
  ['a paste between backticks', '`x«»`', link, '`xa page`'],
  ['a paste into code', '```\n«»\n```', list, '```\nTea\nMilk\n```'],
])('loads no converter for %s', (_, before, copied, after) => {
  const { paste, load, text } = anEditor(before)
  paste(copied)

  expect([text(), load.mock.calls.length]).toEqual([after, 0])
})
