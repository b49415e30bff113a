import { expect, it, onTestFinished } from 'vitest'
import { suggestHostAndContact } from '#domains/people/manage/rules-handover'
import { defaultLanguage, setSiteLanguage } from '#lib/language'

const ana = { name: 'Ana Lima', email: 'ana@example.org' }
const noor = { name: 'Noor $1 李', email: 'noor@example.org' }

it.each([
  ['Ana Lima', 'Noor $1 李'],
  ['Ana & Bo', 'Noor $1 李 and Bo'],
  ['Bo, Ana Lima, and Noor', 'Bo and Noor'],
  ['Ana and Ana Lima', 'Ana and Noor $1 李'],
  ['Anastasia & Ana Berg', 'Anastasia & Ana Berg'],
  ['', ''],
])('suggests for the hosts “%s”: “%s”', (hosts, expected) => {
  expect(suggestHostAndContact({ hosts, contactEmail: null }, ana, noor).hosts).toBe(expected)
})

it('suggests the successor’s address only in place of that of the organizer who leaves', () => {
  const suggested = [ana.email, 'team@example.org', null].map(
    (contactEmail) => suggestHostAndContact({ hosts: '', contactEmail }, ana, noor).contactEmail,
  )
  expect(suggested).toEqual([noor.email, 'team@example.org', null])
})

it('replaces a host in a list in the site’s language', () => {
  setSiteLanguage('de-DE')
  onTestFinished(() => setSiteLanguage(defaultLanguage))
  expect(suggestHostAndContact({ hosts: 'Ana und Bo', contactEmail: null }, ana, noor).hosts).toBe(
    `${noor.name} und Bo`,
  )
})
