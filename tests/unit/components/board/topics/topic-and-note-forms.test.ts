import { expect, it } from 'vitest'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { TopicForm } from '#components/board/topics/form.tsx'
import { boardCommand } from '#domains/board/model/schema'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { newId } from '#lib/ids'
import { discussingTea } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const board = discussingTea()

it('keeps a title that is too long whole, and says by how much', () => {
  const idea = 'a'.repeat(141)
  const html = shownTo('ana', board, TopicForm, { scope: 'page' as const, idea })
  expect(wordsOf(html)).toContain('That’s 1 character too long. The limit is 140.')
  expect(html).toContain(`${idea}</textarea>`)
  expect(html).not.toMatch(/maxlength/i)
})

it.each(['a', '🍵'])('counts a title of %s like the server', (character) => {
  for (const extra of [0, 1]) {
    const title = ` ${character.repeat(TEXT_LIMITS.title + extra)} `
    expect(boardCommand.safeParse({ id: newId(), type: 'propose', title, details: '' }).success).toBe(extra === 0)
    expect(tooLongText(title, TEXT_LIMITS.title) === null).toBe(extra === 0)
  }
})
