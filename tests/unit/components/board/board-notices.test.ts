import { type ComponentProps, createElement } from 'react'
import { expect, it } from 'vitest'
import { BoardNotices } from '#components/board/board-notices.tsx'
import { withTopics } from '#tests/unit/board/boards'
import { drawn } from '#tests/unit/components/board/support/render-with-dialogs'

it('says that voting needs JavaScript, where that is off', () => {
  const html = drawn(withTopics(), null, createElement(BoardNotices, {} as ComponentProps<typeof BoardNotices>))

  expect(/<noscript>.*<\/noscript>/.exec(html)?.[0]).toContain('Voting needs JavaScript')
})
