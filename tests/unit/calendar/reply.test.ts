import { expect, it } from 'vitest'
import { parseCalendarReply } from '#lib/calendar/parse-invitation-reply'
import { aReply, calendarIn } from '#tests/support/mail/inbound'
import { damaged, fuzz, promptly } from '#tests/support/text/fuzz'

const at = new Date('2027-01-07T10:00:00Z')
const reply = calendarIn(
  aReply({ uid: 'chat@example.org', from: 'ana@example.org', answer: 'DECLINED', sequence: 2, at }),
)

it('reads who answered what, and when', () => {
  expect(parseCalendarReply(reply)).toEqual({
    uid: 'chat@example.org',
    email: 'ana@example.org',
    answer: 'declined',
    sequence: 2,
    at,
  })
})

it('does not compute a time zone that the reply brings along', async () => {
  const zone = [
    ...['BEGIN:VTIMEZONE', 'TZID:Restless', 'BEGIN:STANDARD', 'DTSTART:20000101T000000', 'RRULE:FREQ=HOURLY'],
    ...['TZOFFSETFROM:+0100', 'TZOFFSETTO:+0200', 'END:STANDARD', 'END:VTIMEZONE', 'BEGIN:VEVENT'],
  ].join('\r\n')
  const text = reply.replace('BEGIN:VEVENT', zone).replace(/DTSTAMP:\w+/, 'DTSTAMP;TZID=Restless:20270107T100000')
  expect((await promptly(() => parseCalendarReply(text)))?.at).toEqual(at)
})

it('reads any calendar promptly, into values that the database can store', async () => {
  const pieces = [';A=b', ';A="', '\r\n ', 'BEGIN:VEVENT\r\n', 'END:VEVENT\r\n', '\\,', '^n', '0', '9', '-']
  for (const longestRun of [60_000, 1_000_000])
    await fuzz(damaged([reply], pieces, longestRun), 300, (text) => {
      const read = parseCalendarReply(text)
      if (!read) return
      const names = read.uid + read.email
      expect([names.includes('\0'), names.isWellFormed(), Number.isInteger(read.sequence)]).toEqual([false, true, true])
      expect(read.at.toISOString()).toMatch(/^[12]\d{3}-/)
    })
})
