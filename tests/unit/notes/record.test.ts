import { expect, it } from 'vitest'
import { privacyChanged } from '#components/notes/record-values.ts'

it('changes only the settings that the editor changed, and hides the board’s notes only with a public text', () => {
  const preselected = { notesHiddenWas: 'false', notesHidden: 'on', chathamHouseWas: 'false' }
  expect(privacyChanged(preselected, true)).toEqual({ notesHidden: true })
  expect(privacyChanged(preselected, false)).toEqual({})
  expect(privacyChanged({ notesHiddenWas: 'true', chathamHouseWas: 'false', chathamHouse: 'on' }, true)).toEqual({
    notesHidden: false,
    chathamHouse: true,
  })
  expect(privacyChanged({ notesHidden: 'on' }, true)).toEqual({})
})
