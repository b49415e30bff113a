import { expect, it } from 'vitest'
import { renderEmbedPage } from '#domains/events/lists/view-embed'
import { staticStylesheetOf } from '#domains/export/community/view-stylesheet'
import { defaultSite } from '#domains/site/view-default-site'
import { outagePage } from '#lib/http/response/outage-page'

const frame = (theme: string | null) =>
  renderEmbedPage(defaultSite, [], { siteUrl: 'https://example.org', theme, now: new Date() })

it.each([
  ['frame', frame('auto')],
  ['outage page', outagePage('nonce')],
  ['export', staticStylesheetOf(null)],
])('gives the %s both themes in browsers without light-dark()', (_, text) => {
  expect(text).not.toContain('light-dark(')
  expect(text).toContain('@media (prefers-color-scheme: dark)')
  for (const [, name] of text.matchAll(/var\((.*?)\)/g)) expect(text.split(`${name}:`), name).toHaveLength(3)
})

it.each([
  ['dark', '#131e3a'],
  [null, '#fff'],
])('gives a frame with the theme %s one background on all devices', (theme, color) => {
  expect(frame(theme).match(/(?<=--surface: )#\w+/g)).toEqual([color])
})
