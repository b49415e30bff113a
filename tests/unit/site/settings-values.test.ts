import { expect, it } from 'vitest'
import { settingsConflict } from '#components/site/settings-values.ts'

it('lists each field that someone else changed, with its new value', () => {
  const typed = {
    name: 'Tea',
    tagline: 'Mine',
    imprint: 'Main Street 1\r\nTown',
    votesHidden: 'on',
    admission: 'guests',
  }
  expect(settingsConflict(typed, { ...typed, imprint: 'Main Street 1\nTown' }).fields).toEqual({})
  expect(settingsConflict(typed, { ...typed, name: 'Tea Chat', tagline: '', votesHidden: '' }).fields).toMatchObject({
    name: ['The saved name is “Tea Chat”.'],
    tagline: ['The saved tagline is empty.'],
    votesHidden: [expect.stringMatching(/ is no\.$/)],
  })
})
