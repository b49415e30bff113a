import { expect, it } from 'vitest'
import { escapeTitle, pageTitleTemplateOf } from '#components/layout/title-and-preview-metadata.ts'

// Combines title and pattern as Next does.
const inNext = (title: string, siteName: string) => pageTitleTemplateOf(siteName).replace(/%s/g, escapeTitle(title))

it.each(['$& and $1', '$`', "$'", '$$', '100 %', '%s'])('shows a title as typed: %s', (title) => {
  expect(inNext(title, 'Chat')).toBe(`${title} · Chat`)
})

it("keeps a site name that looks like the title's placeholder", () => {
  expect(inNext('Tea', 'The %s')).toBe('Tea · The %\u2060s')
})
