import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

it('stands in every form of Organize that takes running text, so that a link or a reload loses none', () => {
  const files = globSync('components/**/*.tsx').filter((file) => {
    const source = readFileSync(file, 'utf8')
    return source.includes('useForm(') && source.includes('<TextArea')
  })
  expect(files.length).toBeGreaterThan(5)
  expect(files.filter((file) => !/<UnsavedDraft who=\{|draft=\{\{ who,/.test(readFileSync(file, 'utf8')))).toEqual([])
})
