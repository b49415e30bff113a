import { expect, it } from 'vitest'
import { dueDate } from '#domains/board/model/schema'
import { recurrenceRuleOf, repeats, weekdays } from '#domains/events/recurrence/rules'
import { eventFields } from '#domains/events/schema'
import { recordSchemas } from '#domains/export/community/schema'
import { entryBody } from '#domains/resources/library/schema'
import { renderArticle } from '#lib/markdown/article'
import { tagLimits, tagList, webAddress } from '#lib/text/schemas'

// Whatever a form takes, an import of the export takes again.

it('takes the longest label of a link', () => {
  const links = eventFields.shape.links.parse(`${'a'.repeat(3900)} https://example.org`)
  expect(recordSchemas.events.shape.links.parse(links)).toEqual(links)
})

it('takes the longest source, which ends in an emoji', () => {
  const sources = entryBody.shape.sources.parse(`${'🎉'.repeat(100)}\n${'🎉'.repeat(100)} https://example.org`)
  expect(recordSchemas.pages.shape.sources.parse(sources)).toEqual(sources)
})

it('takes any due date', () => {
  expect(recordSchemas['board-notes'].shape.due.parse(dueDate.parse('0026-11-30'))).toBe('0026-11-30')
})

it('takes the rule of every series', () => {
  for (const repeat of repeats)
    for (const weekday of weekdays)
      for (const until of [null, '2999-12-31'])
        expect(
          recordSchemas.series.shape.rule.safeParse(recurrenceRuleOf({ repeat, weekday, until })).error,
        ).toBeUndefined()
})

it('refuses a web address in the form already, if it could not be stored', () => {
  for (const end of ['\0', '\ud83d']) expect(webAddress.safeParse(`https://example.org/${end}`).success).toBe(false)
})

it('takes the most and longest tags in a form, as the API and imports do', () => {
  const tags = Array.from({ length: tagLimits.count }, (_, at) => String(at).repeat(tagLimits.length))
  expect(tagList.parse(tags.join(', '))).toEqual(tags)
})

it('makes an anchor that can be stored of a heading that is cut at a wide letter', () => {
  expect(JSON.stringify(renderArticle(`## a${'𠮷'.repeat(60)}`))).not.toMatch(/\\ud8/)
})
