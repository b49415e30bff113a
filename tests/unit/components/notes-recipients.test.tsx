import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { plannedEmailsText } from '#components/notes/notes-recipients-text.ts'
import { NotesEmailStatus } from '#components/notes/review/notes-email-status.tsx'
import { PlannedEmails, SubscribersCheckbox } from '#components/notes/review/planned-emails.tsx'
import { emailsAfterSaveText } from '#components/notes/scheduled-emails-text.ts'
import type { NotesEmails } from '#domains/events/notes-recipients/queries'

const nothing = {
  guests: 0,
  others: 0,
  added: 0,
  isQueued: false,
  waitsUntil: null,
  offer: null,
  sent: 0,
  held: 0,
  withOldLink: 0,
  dueNewLink: 0,
  forecast: null,
  asksForLimit: false,
}
const emailsWith = (change: Partial<NotesEmails>): NotesEmails => ({ ...nothing, ...change })
/** Of the three who asked or couldn't come, two are subscribers. Four more subscribers did nothing. */
const group = emailsWith({ guests: 3, others: 3, offer: { count: 6, ifPublished: 4 } })
const forecast = { days: 3, share: 50, heldAtStart: 0, rsvpsCloseSooner: false }

const event = { overAt: '2031-03-03T09:00:00Z', timeZone: 'UTC' }
const timing = { event, isPublished: true, isOver: true, hourCycle: 'h23' } as const
const waiting = { isQueued: true, waitsUntil: new Date('2031-03-03T09:30:00Z') }

describe('a draft', () => {
  it('says whom each choice emails, and when', () => {
    expect(plannedEmailsText(group, { isPublished: true, isOver: true })).toBe(
      'After ten minutes, we’ll email 3 guests and 3 people who asked for them or couldn’t come.',
    )
    expect(plannedEmailsText(group, { isPublished: false, isOver: false })).toBe(
      'Once the event is over, we’ll email 3 guests.',
    )
  })

  it('counts whom sharing misses, without the subscribers among them once their box is checked', () => {
    const line = renderToStaticMarkup(<PlannedEmails emails={group} eventId="may" isOver />)

    expect(line).toMatch(
      /unless-subscribers">[^<]*3 guests\. 3 people who asked or couldn’t come get them only if you publish/,
    )
    expect(line).toMatch(/if-subscribers">[^<]*6 subscribers\. 1 person who asked or couldn’t come gets them only if/)
  })

  it('says that no one gets an email, but not before a choice that could change it', () => {
    const line = (emails: NotesEmails) => renderToStaticMarkup(<PlannedEmails emails={emails} eventId="may" isOver />)

    expect(line(nothing).match(/No one gets an email/g)).toHaveLength(3)
    expect(line(nothing)).not.toContain('if-link')
    expect(line(emailsWith({ others: 1 }))).toMatch(/unless-subscribers"><span class="if-link">No one gets an email/)
  })

  it('counts the subscribers once their box is checked, for each choice', () => {
    const line = renderToStaticMarkup(
      <PlannedEmails emails={{ ...group, guests: 0, others: 2 }} eventId="may" isOver />,
    )

    expect([...line.matchAll(/if-subscribers">([^<]*)/g)].map(([, text = '']) => text.trim())).toEqual([
      'After ten minutes, we’ll email 2 people who asked for them or couldn’t come and 4 subscribers.',
      'After ten minutes, we’ll email 6 subscribers.',
    ])
  })

  it('has an unchecked box with the count for each choice, and the forecast', () => {
    const box = (emails: NotesEmails) =>
      renderToStaticMarkup(<SubscribersCheckbox scope="s" emails={emails} membersOnly={false} startsChecked={false} />)

    expect(box(group)).toMatch(
      /unless-publish">Also email the 6 subscribers<.*if-publish">Also email the 4 subscribers</,
    )
    expect(box(group)).not.toMatch(/checked|Sending will/)
    expect(box({ ...group, forecast })).toContain('Sending will take about 3 days.')
    expect(box(nothing)).toBe('')
  })
})

describe('shared or published notes', () => {
  const action = async () => ({ failure: null, values: {} })
  const words = (emails: NotesEmails, change: object = {}) =>
    renderToStaticMarkup(
      <NotesEmailStatus
        eventId="may"
        emails={emails}
        timing={{ ...timing, ...change }}
        membersOnly
        actions={{ sendNow: action, email: action, newLink: action }}
      />,
    )
      .replace(/<script.*?<\/script>|<[^>]+>/gs, ' ')
      .replace(/\s+/g, ' ')
      .trim()

  it.each<[Partial<NotesEmails>, string]>([
    [{}, 'No one gets an email.'],
    [{ guests: 2, others: 1, ...waiting }, 'We’ll email the notes to 3 people at 09:30 UTC. Send now'],
    [{ guests: 2, isQueued: true }, 'The emails are on their way.'],
    [{ sent: 5, held: 2 }, 'Emailed to 5 people. 2 emails are waiting because of the daily limit.'],
    [
      { sent: 1, withOldLink: 6, dueNewLink: 5 },
      'Emailed to 1 person. 6 people were emailed an earlier link, which no longer works. Email the new link to 5 people now',
    ],
    [{ withOldLink: 1 }, '1 person was emailed an earlier link, which no longer works.'],
    [{ others: 2 }, 'Email the notes to 2 people now'],
    [{ sent: 1, offer: { count: 2, ifPublished: 2 } }, 'Emailed to 1 person. Email 2 more subscribers in 10 minutes'],
  ])('with %o say “%s”', (emails, expected) => {
    expect(words(emailsWith(emails))).toBe(expected)
  })

  it('offer no Send now before the event’s end', () => {
    const ahead = { isOver: false, isPublished: false, event: { ...event, overAt: '2031-03-03T12:00:00Z' } }

    expect(words(emailsWith({ guests: 2, ...waiting }), ahead)).toBe(
      'We’ll email the notes to 2 people after the event.',
    )
  })

  it('keep the forecast while added subscribers wait', () => {
    expect(words(emailsWith({ added: 120, forecast, ...waiting }))).toContain('Sending will take about 3 days.')
  })

  it('say in the editor who gets an email with a save', () => {
    expect(emailsAfterSaveText(group, timing)).toBe('When you save, we’ll email the notes to 6 people.')
    expect(emailsAfterSaveText({ ...group, ...waiting }, timing)).toMatch(/^We’ll email the notes to 6 people at/)
    expect(emailsAfterSaveText(emailsWith({ held: 2 }), timing)).toMatch(/^2 emails are waiting/)
    expect(emailsAfterSaveText(emailsWith({ others: 2 }), { ...timing, isPublished: false })).toBe(
      'No one gets an email.',
    )
  })
})
