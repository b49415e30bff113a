import { globSync, readFileSync } from 'node:fs'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { TrapField } from '#components/layout/trap-field.tsx'
import { pageFieldName } from '#domains/site/rules-doubtful-forms'

it('marks a form as our page’s, with a value that programs copy', () => {
  expect(renderToStaticMarkup(createElement(TrapField))).toContain(
    `<input type="hidden" name="${pageFieldName}" value="1"/>`,
  )
})

it('is in each form with a screened route, which would otherwise pass as a program’s', () => {
  const screened =
    /paths\.api\.(?:rsvps|rsvpLink|rememberedRsvpLink|notesRequests|offers|reports|signIn|subscriptions)\(/
  const lacksTrap = (form: string) => screened.test(form) && !form.includes('<TrapField />')
  const formsIn = (file: string) => readFileSync(file, 'utf8').match(/<form\b.*?<\/form>/gs) ?? []

  const files = globSync('{app,components}/**/*.tsx').filter((file) => formsIn(file).some(lacksTrap))

  // This one sends a member's own address, which is never doubtful.
  expect(files).toEqual(['app/(account)/settings/delete/page.tsx'])
})
