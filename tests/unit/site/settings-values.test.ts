import { expect, it } from 'vitest'
import { settingsDifferences } from '#components/site/settings-values.ts'

it('lists each field that someone else changed, with its new value', () => {
  const typed = {
    name: 'Tea',
    tagline: 'Mine',
    imprint: 'Main Street 1\r\nTown',
    votesHidden: 'on',
    admission: 'guests',
  }
  expect(settingsDifferences(typed, { ...typed, imprint: 'Main Street 1\nTown' })).toEqual({})
  expect(settingsDifferences(typed, { ...typed, name: 'Tea Chat', tagline: '', votesHidden: '' })).toMatchObject({
    name: ['The saved name is “Tea Chat”.'],
    tagline: ['The saved tagline is empty.'],
    votesHidden: [expect.stringMatching(/ is no\.$/)],
  })
})
