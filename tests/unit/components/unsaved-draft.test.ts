import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

it('is in every form with a server action and a text area, so that navigating or reloading loses no text', () => {
  const files = globSync('components/**/*.tsx').filter((file) => {
    const source = readFileSync(file, 'utf8')
    return source.includes('useForm(') && source.includes('<TextArea')
  })
  expect(files.length).toBeGreaterThan(5)
  expect(files.filter((file) => !/<UnsavedDraft who=\{|draft=\{\{ who,/.test(readFileSync(file, 'utf8')))).toEqual([])
})
