import { expect, it } from 'vitest'
import { changedPrivacySettings } from '#components/notes/changed-privacy-settings.ts'

it('changes only the settings that the editor changed', () => {
  const preselected = { notesHiddenWas: 'false', notesHidden: 'on', chathamHouseWas: 'false' }
  expect(changedPrivacySettings(preselected)).toEqual({ notesHidden: true })
  expect(changedPrivacySettings({ notesHiddenWas: 'true', chathamHouseWas: 'false', chathamHouse: 'on' })).toEqual({
    notesHidden: false,
    chathamHouse: true,
  })
  expect(changedPrivacySettings({ notesHidden: 'on' })).toEqual({})
})
