import { expect, it, onTestFinished } from 'vitest'
import { defaultLanguage, setSiteLanguage, testLanguage } from '#lib/language'
import { messageKeyOf, messagesOf } from '#lib/translation/t'
import { calendarOf, type Files, readFiles } from '#tests/support/text/imports'

const translations = {
  [messageKeyOf('Meetup', 'event')]: ['Treffen'],
  [messageKeyOf('Call', 'video call')]: ['Anruf'],
  'Event without a title': ['Ohne Titel'],
}

it.each<[Files, string]>([
  [{ '2024-03-02.md': '# Notes\n\n- Tea' }, 'Treffen'],
  [{ '2024-03-02.md': '# 12\n\n- Tea' }, 'Treffen #12'],
  [{ 'README.md': '## About\n\nWe like tea.\n\n## Past events\n\n- 2024-03-02\n- 2024-04-02' }, 'Treffen'],
  [{ 'a.md': '---\ntitle: https://zoom.us/j/1234567890\n---\nTea is a drink.' }, 'Anruf'],
  [{ 'a.ics': calendarOf(['DTSTART:20260302T180000Z']) }, 'Ohne Titel'],
])('translates the title that it makes for %j, and keeps the key', async (files, title) => {
  const english = await readFiles(files)
  const messages = messagesOf(testLanguage)
  const before = { ...messages }
  Object.assign(messages, translations)
  setSiteLanguage(testLanguage)
  onTestFinished(() => {
    setSiteLanguage(defaultLanguage)
    for (const key in translations) delete messages[key]
    Object.assign(messages, before)
  })
  const { items } = await readFiles(files)
  expect(items.at(-1)?.title).toContain(title)
  expect(items.map(({ key }) => key)).toEqual(english.items.map(({ key }) => key))
})
