import { describe, expect, it } from 'vitest'
import { siteSettings } from '#domains/site/schema'
import { parse } from '#lib/http/handler/parse-with-schema'

const form = { revision: '0', name: ' Tea Chat ', timeZone: 'Europe/Berlin', votesEach: '4', ladder: '5, 3:30' }

describe('site settings', () => {
  it('are read from a form with unchecked boxes, lines and empty fields', () => {
    const settings = parse(siteSettings, { ...form, contactEmail: ' ', topics: 'CAP\r\n\n Clocks ', votesHidden: 'on' })
    expect(settings).toMatchObject({
      ok: true,
      value: {
        name: 'Tea Chat',
        topics: ['CAP', 'Clocks'],
        votesEach: 4,
        votesHidden: true,
        stacking: false,
        ladder: [300, 210],
      },
    })
    expect(settings.ok && settings.value.contactEmail).toBeUndefined()
  })

  it.each([
    ['name', { name: ' ' }],
    ['name', { name: 'x'.repeat(81) }],
    ['timeZone', { timeZone: 'Mars/Olympus' }],
    ['votesEach', { votesEach: '11' }],
    ['votesEach', { votesEach: '' }],
    ['ladder', { ladder: '2.5' }],
    ['ladder', { ladder: ' ' }],
    ['ladder', { ladder: '0:04' }],
    ['ladder', { ladder: '1 2 3 4 5 6 7' }],
    ['extensions', { extensions: 'three' }],
    ['extensions', { extensions: '1 2 3 4 5' }],
    ['romanVoteSeconds', { romanVoteSeconds: '301' }],
    ['admission', { admission: 'nobody' }],
    ['contactEmail', { contactEmail: 'nobody' }],
    ['topics', { topics: 'x\n'.repeat(41) }],
    ['about', { about: 'x'.repeat(20_001) }],
    ['about', { about: 'a\u0000b' }],
  ])('report errors at the field: %s', (field, wrong) => {
    const settings = parse(siteSettings, { ...form, ...wrong })
    expect(settings.ok ? [] : Object.keys(settings.failure.fields ?? {})).toEqual([field])
  })
})
