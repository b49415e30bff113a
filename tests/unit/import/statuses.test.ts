import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import writeExcelFile from 'write-excel-file/node'
import { readPeople } from '#domains/import/people/read-people-file'
import { decidePersonOutcome } from '#domains/import/people/rules'
import type { ImportOptions } from '#domains/import/schema'
import { newId } from '#lib/ids'
import { readFiles } from '#tests/support/text/imports'

const guests = { eventId: newId() }

/** A list with one more column, the third. */
const listOf = (header: string, values: readonly string[]) =>
  [`Name,Email,"${header}"`, ...values.map((value, at) => `Ana,p${at}@example.org,"${value}"`)].join('\n')

/** What becomes of each person: `in`, `out`, or `?` if they wait for a decision. */
async function statuses(content: string | Buffer, options: ImportOptions = {}): Promise<string> {
  const read = await readPeople(Buffer.from(content), options)
  if (!read.ok) throw new Error(read.failure.message)
  return read.value.people.entries
    .filter(({ outcome }) => outcome === 'new')
    .map((entry) => decidePersonOutcome(entry, undefined, options.eventId ? 'guests' : 'subscribers'))
    .map(({ outcome, status }) => (outcome === 'new' ? 'in' : status === 'unknown' ? '?' : 'out'))
    .join(' ')
}

describe.each([
  ['subscribers', {}],
  ['guests', guests],
])('%s', (_kind, options) => {
  it.each([
    ['Status', 'subscribed|opted out|cancelled|complained|unconfirmed|limbo', 'in out out out out ?'],
    ['status', 'enabled|blocklisted', 'in out'],
    ['Status', 'limbo|limbo', '? ?'],
    ['Tila', '2|3|2|2|7', '? ? ? ? ?'],
    ['Registration state', 'Completed|Withdrawn', 'in out'],
    ['Ticket state', 'valid|void', '? ?'],
    ['State', 'active|limbo', 'in ?'],
    ['Anmeldestatus', 'Bestätigt|Storniert', 'in out'],
    ['subscriber_type', 'regular|unactivated|churning', 'in out ?'],
    ['Unsubscribed', 'no|yes|', 'in out in'],
    ['Unsubscribed', 'yes|yes', 'out out'],
    ['Opt-out status', 'false|true|active', 'in out ?'],
    ['email_disabled', 'false|true', 'in out'],
    ['Do not email', '0|1|x', 'in out ?'],
    ['UNSUB_TIME', '|2024-02-03 09:00:00|NULL', 'in out in'],
    ['CLEAN_TIME', '2024-02-03|2024-02-04', 'out out'],
    ['Désabonné le', '|03/02/2024', 'in out'],
    ['Subscribed', 'TRUE|FALSE|', 'in out ?'],
    ['confirmedAt', 'June 18, 2025|', 'in ?'],
    ['Will you attend?', 'Yes, see you|No, sorry|Who knows', 'in out ?'],
    ['Notes', 'Met at the fair|unsubscribed|', 'in out in'],
    ['Tags', 'vip|vip, do not contact', 'in out'],
    ['Notes', 'Met at the fair|asked to be removed|please do not email her|unsubscribed 2024-03-02', 'in ? ? ?'],
    ['Ticket type', 'General|General (refunded)', 'in ?'],
    ['Subscribed yes/no', 'yes|no', '? ?'],
    // Neither the header nor the values are known.
    ['Tila', 'Vahvistettu|Peruttu', '? ?'],
    ['Peruutettu', '|3.2.2024|', 'in ? in'],
    ['配信停止日', '|2024年2月3日', 'in ?'],
    ['Wypisany', 'tak|tak', '? ?'],
    ['Poistettu', '|x', 'in ?'],
    ['DNC status', 'true|false', '? ?'],
    ['Can we put your name on our list?', 'Yes|No', '? ?'],
    ['I would rather not be subscribed', 'Yes|Yes', '? ?'],
    ['bounce_count', '0|2|2|0', '? ? ? ?'],
    ['rejected_count', '0|1', '? ?'],
    ['do_not_email_count', '0|1', '? ?'],
    ['consent_count', '0|1', '? ?'],
    ['Total attending', '0|1', '? ?'],
    ['consent', '1|0|2', 'in out ?'],
    ['unsubscribed_at', '1740900003|', 'out in'],
    ['event_count', '2|3|unsubscribed', 'in in out'],
    ['Consent state', 'IN|OK', '? ?'],
    ['Sign-up state', 'CA|OK', '? ?'],
    ['Booking state', 'CA|OK', '? ?'],
    ['Notification state', 'CA|OK', '? ?'],
    ['Bounce state', 'CA|OK', '? ?'],
    ['Member state', 'OK|NO', '? out'],
    ['Purchaser state', 'CA|NV|NY|limbo|refunded', 'in in in ? out'],
    ['Deletion request', 'confirmed|', '? in'],
  ])('%s: %s', async (header, values, expected) => {
    expect(await statuses(listOf(header, values.split('|')), options)).toBe(expected)
  })

  it.each([
    ['Company', 'Acme|Acme|Initech|'],
    ['Stadt', 'Köln|Köln|Bonn'],
    ['Country', 'NO|SI|NO'],
    ['Purchaser state', 'CA|NV|CA|'],
    ['event_approved_count', '0|1|2|2|0'],
    ['event_approved_count', '0|1'],
    ['Number of events', '0|1|2'],
    ['All time RSVPs', '0|1|2'],
    ["All time 'No' RSVPs", '0|1|2'],
    ['No shows', '0|0'],
    ['Shipping State', 'CA|NY|CA'],
    ['State', 'CA|NY|CA'],
    ['confirmed from', '192.0.2.7|'],
    ['EUID', 'ab12cd|ef34ab'],
    ['Muuta?', '|Kiitos paljon kun järjestätte tämän!'],
    ['Ticket Type', 'Early bird|Regular|Regular'],
    ['Aikaleima', '3.2.2024 10:00|4.2.2024 11:00'],
    ['checked_in_at', '2025-10-29T03:56:00.104Z|'],
    ['active_subscription', 'true|false'],
    ['Which track are you doing?', 'Web|Web|Data'],
    ['Is this your first time?', 'Yes|No'],
    ['Mitä odotat?', 'Kahvia|Ideoita|Ystäviä|Vastauksia'],
    ['Confirmation No.', '1001|1002'],
    ['Attending', '|'],
    ['Do you have any medical needs?', 'No|No'],
    ['What do you want to discuss?', 'Canceled projects|No email Fridays'],
    ['Notes', 'Likes clean code|Works on spam filters'],
  ])('asks nothing about %s', async (header, values) => {
    const { statusColumns, undecided } = await readFiles({ 'list.csv': listOf(header, values.split('|')) }, options)
    expect([statusColumns, undecided]).toEqual([[], 0])
  })

  it('takes no unknown word in a status column for a yes', async () => {
    const word = fc.stringMatching(/^zq[a-zäøя ]{1,20}$/)
    await fc.assert(
      fc.property(fc.array(word, { minLength: 1, maxLength: 40 }), async (values) => {
        expect(await statuses(listOf('Status', values), options)).not.toContain('in')
      }),
      { numRuns: 30 },
    )
  })
})

it.each([
  ['Status', 'pending|pending_approval', 'out in', 'in in'],
  ['Newsletter', 'yes|no', 'in out', 'in in'],
  ['Tags', 'speaker|no-newsletter', 'in ?', 'in in'],
])('reads %s: %s by the kind of list', async (header, values, asSubscribers, asGuests) => {
  const list = listOf(header, values.split('|'))
  expect([await statuses(list), await statuses(list, guests)]).toEqual([asSubscribers, asGuests])
})

it('reads a no after a pasted name and address', async () => {
  expect(await statuses('Ana <a@example.org>\nBo <b@example.org> (unsubscribed)\nCy <c@example.org>')).toBe('in out in')
})

it('reports each value with its count and meaning, and counts who waits for a decision', async () => {
  const report = await readFiles({ 'list.csv': listOf('Status', ['active', 'Active', 'bounced', 'VIP']) })
  expect(report).toMatchObject({ found: { people: 4 }, undecided: 1, columns: { status: 3 } })
  expect(report.statusColumns).toEqual([
    {
      column: 3,
      header: 'Status',
      values: [
        { value: 'active', count: 2, known: true, means: 'yes' },
        { value: 'bounced', count: 1, known: true, means: 'no' },
        { value: 'VIP', count: 1, known: false, means: null },
      ],
    },
  ])
  expect(report.problems).toEqual([{ file: 'list.csv', line: null, message: expect.stringMatching(/1 person.*“VIP”/) }])
})

it('takes a decision for one value, or for all unknown ones of a column', async () => {
  const list = listOf('Status', ['active', 'bounced', 'VIP', 'limbo'])
  const decided = (...meanings: NonNullable<ImportOptions['meanings']>) => statuses(list, { meanings })
  expect(await decided({ column: 3, value: 'vip', means: 'yes' })).toBe('in out in ?')
  expect(await decided({ column: 3, means: 'yes' })).toBe('in out in in')
  expect(await decided({ column: 3, value: 'limbo', means: 'no' }, { column: 3, means: 'yes' })).toBe('in out in out')
  expect(await decided({ column: 3, value: 'bounced', means: 'yes' })).toBe('in in ? ?')
  await expect(decided({ column: 4, means: 'yes' })).rejects.toThrow('no column 4')
  await expect(decided({ column: 3, value: 'actve', means: 'no' })).rejects.toThrow('“actve”')
})

it('takes a decision about any column, about dates, and about many values at once', async () => {
  const no = (value: string) => ({ meanings: [{ column: 3, value, means: 'no' as const }] })
  expect(await statuses(listOf('City', ['Bonn', 'Köln']), no('Bonn'))).toBe('out in')
  expect(await statuses(listOf('Peruutettu', ['', '3.2.2024', '4.2.2024']), no('(date)'))).toBe('in out out')
  const many = listOf('Status', [...'abcdefghijklmpqrtuvw'])
  expect((await readFiles({ 'list.csv': many })).statusColumns[0]?.values).toMatchObject([{ value: '(other)' }])
  expect(await statuses(many, no('(other)'))).toMatch(/^(?:out ?){20}$/)
})

it('reads the chosen status column, and none if that is 0', async () => {
  expect(await statuses(listOf('City', ['Bonn', 'yes']), { columns: { status: 3 } })).toBe('? in')
  expect(await statuses(listOf('Status', ['no', 'limbo']), { columns: { status: 0 } })).toBe('in in')
})

it('lets a no in any column count', async () => {
  const list = 'Email,Status,Refunded\na@example.org,going,no\nb@example.org,going,yes\nc@example.org,limbo,yes'
  expect(await statuses(list, guests)).toBe('in out out')
})

it('lets a no on any line count for a subscriber, and a valid ticket for a guest', async () => {
  const list = 'Email,Status\na@example.org,confirmed\na@example.org,canceled'
  expect([await statuses(list), await statuses(list, guests)]).toEqual(['out', 'in'])
})

it.each([
  ['no header', 'a@example.org,Active\nb@example.org,Cancelled', 'in out'],
  ['a remark on one line', 'a@example.org\nb@example.org,peruttu\nc@example.org', 'in ? in'],
  ['a remark for a name', 'a@example.org\nb@example.org (unsubscribed)', 'in out'],
])('finds a status with %s', async (_name, list, expected) => {
  expect(await statuses(list)).toBe(expected)
})

it('finds a status far down, in a column without a header', async () => {
  const list = `${listOf('City', Array(40).fill('Bonn'))},unsubscribed`
  expect(await statuses(list)).toMatch(/^(?:in ){39}out$/)
})

it('reads the dates and booleans of a workbook', async () => {
  const workbook = await writeExcelFile([
    ['Email', 'Subscribed', 'Canceled on'],
    ['a@example.org', true, null],
    ['b@example.org', false, null],
    ['c@example.org', true, { value: new Date('2024-02-03'), format: 'dd.mm.yyyy' }],
  ]).toBuffer()
  expect(await statuses(workbook)).toBe('in out out')
})

it('reads a count as a status if the organizer says so', async () => {
  const list = listOf('event_count', ['1', '0'])

  expect(await statuses(list, { columns: { status: 3 } })).toBe('in out')
  expect(await statuses(list, { meanings: [{ column: 3, means: 'no' }] })).toBe('out out')
})

it('reads a Google Group’s members with their names, and leaves out those who get no email there', async () => {
  const header =
    'Email address,Nickname,Group status,Email status,Email preference,Posting permissions,Join year,Join month,Join day,Join hour,Time zone'
  const rows = [
    'owner,,email,allowed',
    'manager,,digest,allowed',
    'member,,abridged,moderated',
    'member,,no email,allowed',
    'member,bouncing,email,allowed',
    'banned,,email,not allowed',
  ]
  const list = [
    'Members for group owls',
    header,
    ...rows.map(
      (row, at) =>
        `p${at}@example.org,${at % 2 ? '' : 'ana'},${row},2024,${at % 2},1,${at % 3},${at % 2 ? 'Pacific' : 'Eastern'} Time`,
    ),
  ].join('\n')

  expect(await statuses(list)).toBe('in in in out out out')
  expect(await readPeople(Buffer.from(list), {})).toMatchObject({
    value: { people: { entries: expect.arrayContaining([expect.objectContaining({ name: 'ana' })]) } },
  })
})
