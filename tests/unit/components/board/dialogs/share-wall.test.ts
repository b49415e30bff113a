import { createElement } from 'react'
import { expect, it } from 'vitest'
import { ShareSheet } from '#components/board/dialogs/share.tsx'
import { aBoard } from '#tests/unit/board/boards'
import { atEvent } from '#tests/unit/components/board/support/board-event'
import { drawn } from '#tests/unit/components/board/support/render-with-dialogs'

it('tells only moderators how the wall can show private takeaways', () => {
  const share = (who: 'mo' | 'bo', notesHidden: boolean) =>
    drawn(aBoard({ notesHidden }), who, createElement(ShareSheet))
  const hint = 'sign in there as a moderator'

  expect(share('mo', true)).toContain(hint)
  expect(share('mo', false)).not.toContain(hint)
  expect(share('bo', true)).not.toContain(hint)
})

it('says that guests can’t join a draft, in place of its link and wall', () => {
  const share = (isDraft: boolean) => drawn(aBoard(), 'mo', atEvent(createElement(ShareSheet), { isDraft }))

  expect(share(false)).toContain('7XK2QD')
  expect(share(true)).toContain('Guests can’t join until it’s published.')
  expect(share(true)).not.toMatch(/7XK2QD|big screen/)
})
