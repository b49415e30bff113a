import { createElement } from 'react'
import { expect, it } from 'vitest'
import { ShareSheet } from '#components/board/dialogs/share.tsx'
import { aBoard } from '#tests/unit/board/boards'
import { drawn } from '#tests/unit/components/board/support/render-with-dialogs'

it('tells only moderators how the wall can show private takeaways', () => {
  const share = (who: 'mo' | 'bo', notesHidden: boolean) =>
    drawn(aBoard({ notesHidden }), who, createElement(ShareSheet))
  const hint = 'sign in there as a moderator'

  expect(share('mo', true)).toContain(hint)
  expect(share('mo', false)).not.toContain(hint)
  expect(share('bo', true)).not.toContain(hint)
})
