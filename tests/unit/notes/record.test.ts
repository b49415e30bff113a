import { expect, it } from 'vitest'
import { changedPrivacySettings } from '#components/notes/changed-privacy-settings.ts'

it('changes only the settings that the editor changed, and hides the board’s notes only with a public text', () => {
  const preselected = { notesHiddenWas: 'false', notesHidden: 'on', chathamHouseWas: 'false' }
  expect(changedPrivacySettings(preselected, true)).toEqual({ notesHidden: true })
  expect(changedPrivacySettings(preselected, false)).toEqual({})
  expect(
    changedPrivacySettings({ notesHiddenWas: 'true', chathamHouseWas: 'false', chathamHouse: 'on' }, true),
  ).toEqual({
    notesHidden: false,
    chathamHouse: true,
  })
  expect(changedPrivacySettings({ notesHidden: 'on' }, true)).toEqual({})
})
