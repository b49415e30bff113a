import { expect, it } from 'vitest'
import { mergeSettingsEdit } from '#components/site/settings-form-values.ts'

it('lists each field that someone else changed, with its new value', () => {
  const typed = {
    name: 'Tea',
    tagline: 'Mine',
    imprint: 'Main Street 1\r\nTown',
    votesHidden: 'on',
    admission: 'guests',
  }
  expect(mergeSettingsEdit(typed, { ...typed, imprint: 'Main Street 1\nTown' }).fields).toEqual({})
  expect(mergeSettingsEdit(typed, { ...typed, name: 'Tea Chat', tagline: '', votesHidden: '' }).fields).toMatchObject({
    name: ['The saved name is “Tea Chat”.'],
    tagline: ['The saved tagline is empty.'],
    votesHidden: [expect.stringMatching(/ is no\.$/)],
  })
})
