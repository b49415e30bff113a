import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { ListSearchForm } from '#components/search/list-search-form.tsx'
import { choicesBody } from '#domains/events/changes/schema'
import { coverAndVenueBody } from '#domains/events/changes/schema-cover-venue'
import { walkInBody } from '#domains/events/check-in/schema'
import { settingFields } from '#domains/events/schema-settings'
import { withRowInput } from '#domains/events/schema-with'
import { notesBody } from '#domains/notes/schema'
import { offerBody } from '#domains/people/offers/schema'
import { signInCodeBody } from '#domains/people/person/schema'
import { entryBody, resourceBody } from '#domains/resources/library/schema'

const pasted = '1'.repeat(3_000)

it.each<[string, string, z.ZodType]>([
  ['note', 'The note can have up to 1000 characters.', choicesBody],
  ['doorCode', 'The door code can have up to 60 characters.', coverAndVenueBody],
  ['coverAlt', 'The description can have up to 300 characters.', coverAndVenueBody],
  ['name', 'The name can have up to 60 characters.', walkInBody],
  ['line', 'The line can have up to 160 characters.', withRowInput],
  ['code', 'The code has 6 digits.', signInCodeBody],
  ['capacity', 'Enter a number up to 999,999.', offerBody],
  ['sources', 'A source can have up to 200 characters, plus its link.', entryBody],
])('refuses too much text in %s: %s', (field, message, schema) => {
  const { error } = schema.safeParse({ kind: 'host', [field]: pasted })
  expect(error?.issues.filter(({ path }) => path[0] === field)).toMatchObject([{ message }])
})

it.each<[string, number, string, z.ZodType]>([
  ['came', 100_001, 'Enter a number up to 100,000.', notesBody],
  ['came', 0, 'The minimum is 1.', notesBody],
  ['capacity', 100_001, 'Enter a number up to 100,000.', z.object(settingFields)],
  ['year', 2101, 'The year can be 100 to 2100.', resourceBody],
  ['year', 99, 'The year can be 100 to 2100.', resourceBody],
])('names the limit when %s is %d', (field, value, message, schema) => {
  const { error } = schema.safeParse({ [field]: value })
  expect(error?.issues.filter(({ path }) => path[0] === field)).toMatchObject([{ message }])
})

it('keeps a search of a list that is too long, and says so', () => {
  const props = { label: 'Search', typed: pasted, filter: null, action: '/', all: '/' }
  const html = renderToStaticMarkup(createElement(ListSearchForm, props))

  expect(html).toContain(`value="${pasted}"`)
  expect(html).toContain('Use up to 300 characters.')
})
