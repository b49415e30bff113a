import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

it('has the trap in each form with a screened route', () => {
  const screened =
    /paths\.api\.(?:rsvps|rsvpLink|rememberedRsvpLink|notesRequests|offers|reports|signIn|subscriptions)\(/
  const lacksTrap = (form: string) => screened.test(form) && !form.includes('<TrapField />')
  const formsIn = (file: string) => readFileSync(file, 'utf8').match(/<form\b.*?<\/form>/gs) ?? []

  const files = globSync('{app,components}/**/*.tsx').filter((file) => formsIn(file).some(lacksTrap))

  // This one sends a member's own address, which is never doubtful.
  expect(files).toEqual(['app/(account)/settings/delete/page.tsx'])
})
