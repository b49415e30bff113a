import { describe, expect, it } from 'vitest'
import { addSubscribersLabel, recipientSentences } from '#components/notes/notes-recipients-text.ts'

const counts = { guests: 3, others: 1, added: 6 }

describe('the checkbox', () => {
  it.each([
    ['published', 4, 0, 'Also email the 4 subscribers who didn’t answer the invitation'],
    ['draft', 1, 0, 'Also email the subscriber who didn’t answer the invitation'],
    [
      'shared',
      4,
      2,
      'Also email the 6 subscribers who didn’t answer the invitation, couldn’t make it or stayed on the waitlist',
    ],
    [
      'draft',
      4,
      2,
      'Also email the 4 subscribers who didn’t answer the invitation and, if you share by link, the 2 who couldn’t make it or stayed on the waitlist',
    ],
    [
      'draft',
      0,
      2,
      'If you share by link, also email the 2 subscribers who couldn’t make it or stayed on the waitlist',
    ],
  ] as const)(
    'of %s notes names %i without an answer and %i who were absent',
    (visibility, unanswered, absent, label) => {
      expect(addSubscribersLabel({ unanswered, absent, counts }, visibility)).toBe(label)
    },
  )
})

describe('the line above the buttons', () => {
  const offer = { unanswered: 4, absent: 2, counts }
  const pending = { guests: 3, others: 3, added: 0, isQueued: false, waitsUntil: null, offer }
  const line = (editor: object, change: object = {}) =>
    recipientSentences(
      { ...pending, ...change },
      { visibility: 'draft', isOver: true, isChecked: false, ...editor },
    ).join(' ')

  it('of a draft says who gets an email with either button, and who only with publishing', () => {
    expect(line({})).toBe(
      'When you share or publish, we’ll email the notes to the 3 guests who had a seat or came. 3 people who asked for the notes, couldn’t make it or stayed on the waitlist get them only when you publish. You then have ten minutes for corrections.',
    )
  })

  it('follows the checkbox', () => {
    expect(line({ isChecked: true })).toMatch(/had a seat or came and to 6 subscribers\. 1 person who asked/)
  })

  it('of shared notes counts those who wait, also after the emails have left', () => {
    expect(line({ visibility: 'shared' }, { guests: 0 })).toMatch(/^3 people who asked .* only when you publish\.$/)
  })

  it('of published notes asks for a save, unless the emails are scheduled and no one is added', () => {
    const waiting = { isQueued: true, waitsUntil: new Date() }

    expect(line({ visibility: 'published' })).toMatch(/^When you save, .* and to the 3 people who asked/)
    expect(line({ visibility: 'published' }, waiting)).toMatch(/^We’ll email/)
    expect(line({ visibility: 'published', isChecked: true }, waiting)).toMatch(/^When you save, .* ten minutes/)
  })

  it('says nothing of emails that are going out, or that no one gets', () => {
    expect(line({ visibility: 'published' }, { isQueued: true })).toBe('')
    expect(line({}, { guests: 0, others: 0 })).toBe('')
  })

  it('names the event’s end while that is ahead', () => {
    expect(line({ isOver: false }, { others: 0 })).toMatch(/came, once the event is over\.$/)
  })
})
