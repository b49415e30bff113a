import { describe, expect, it } from 'vitest'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { entries } from '#prisma/seed/entries'
import { unwrapLines } from '#prisma/seed/unwrap-lines'

/** The tree as JSON with line breaks as spaces, as readers see it. */
const seen = (markdown: string) => JSON.stringify(renderArticleOrThrow(markdown).tree).replaceAll('\\n', ' ')

describe('a sample text with line breaks', () => {
  for (const { slug, markdown } of entries)
    it(`renders the same without them: ${slug}`, () => expect(seen(unwrapLines(markdown))).toBe(seen(markdown)))

  it('becomes one line per paragraph and list item, except for code', () => {
    const code = '~~~go\na\nb\n~~~'
    const wrapped = `\nOne line\ngoes on.\n\n- a point\n  that goes on\n- another\n\n| a |\n| - |\n\n${code}\n\n[^1]: A note\nthat goes on.\n`
    expect(unwrapLines(wrapped)).toBe(
      `One line goes on.\n\n- a point that goes on\n- another\n\n| a |\n| - |\n\n${code}\n\n[^1]: A note that goes on.`,
    )
  })
})
