import { expect, it } from 'vitest'
import { renderMarkdown } from '#lib/markdown/render'

it.each([
  ['table cells', '| a | b |\n'.repeat(1001)],
  ['links', '[a](/b)\n\n'.repeat(2001)],
  ['lines', '- a\n'.repeat(3501)],
  ['nested', '> '.repeat(30)],
])('says “too many %s” when that is the cause', (cause, text) => {
  expect(renderMarkdown(text)).toMatchObject({
    failure: { code: 'text-too-nested', message: expect.stringContaining(`too many ${cause}`) },
  })
})
