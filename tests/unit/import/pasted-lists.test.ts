import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readPeople } from '#domains/import/people/read-people-file'
import type { ImportOptions } from '#domains/import/schema'
import { newId } from '#lib/ids'
import { readFiles } from '#tests/support/text/imports'

const [a, b, c] = ['ana@example.org', 'bo@example.org', 'cy@example.org']
const form = { askAboutWords: true }
const guests = { eventId: newId() }

const paste = (text: string, options: ImportOptions = {}) => readFiles({ '': text }, options)

async function entriesOf(text: string, options: ImportOptions) {
  const read = await readPeople(Buffer.from(text), options)
  if (!read.ok) throw new Error(read.failure.message)
  return read.value.people.entries.filter(({ outcome }) => outcome === 'new')
}

/** What becomes of each person: `in`, `out`, `?` if they wait for a decision, or else their status. */
async function statuses(text: string, options: ImportOptions = {}): Promise<string> {
  const short: Record<string, string> = { yes: 'in', no: 'out', unsubscribed: 'out', unknown: '?' }
  return (await entriesOf(text, options)).map(({ status }) => short[status] ?? status).join(' ')
}

describe('a list of people', () => {
  it.each([
    `Ana Lima (${a}), Bo Berg (${b})`,
    `'Ana Lima' <${a}>; 'Bo Berg' <${b}>`,
    `To: Ana Lima <${a}<mailto:${a}>>; Bo Berg <${b}<mailto:${b}>>`,
    `From: Ana Lima [mailto:${a}]\r\nTo:\tBo\u00A0Berg\u00A0<${b}>`,
    `**To:** “Ana Lima” <${a}>,\n\t"Bo Berg" <${b}>`,
    `To: Ana Lima <${a}>, Bo\n Berg <${b}>`,
    `To: Ana Lima <${a}>, Bo Berg\n<${b}>`,
    `To: Ana Lima <${a}>, Bo Berg <\n${b}>`,
    `"Ana\n Lima" <${a}>, "Bo\n Berg" <${b}>`,
    `An: Ana Lima <${a}> Cc: Bo Berg <${b}>`,
    `Ana Lima <${a}> and Bo Berg <${b}>`,
    `Ana Lima - ${a}, und Bo Berg - ${b}.`,
    `Ana Lima: ${a}, Bo Berg: ${b}`,
    `${a} (Ana Lima), ${b} (Bo Berg)`,
    `${a} (Ana Lima) ${b} (Bo Berg)`,
    `* [Ana Lima](mailto:${a})\n* Bo Berg [${b}](mailto:${b})`,
    `1) Ana Lima ${a}\n\n2) Bo Berg ${b}`,
  ])('has two names and nothing else in %j', async (text) => {
    const { rows, problems, statusColumns } = await paste(text, form)

    expect(rows.map(({ name, email }) => `${name} ${email}`)).toEqual([`Ana Lima ${a}`, `Bo Berg ${b}`])
    expect([problems, statusColumns]).toEqual([[], []])
  })

  it.each([
    `To: ${a}, ${b}, ${c}`,
    `To: ${a}; ${b}\nCc: ${c};`,
    `${a}, ${b} and ${c}`,
    `'${a}' and '${b}' <3 and '${c}'.`,
    `${a}, Bo (${b}), Cy (${c})`,
    `${a}, ${b} (Acme, Inc), ${c}`,
    `To: ${a}, Berg, Bo (${b}), ${c}`,
    `From: ${a}\nSent: Monday, March 3\nTo: ${b}, ${c}\nSubject: Our mailing list`,
    `Ana - ${a}\nOur mailing list\n${b}\n${c}`,
  ])('is no table in %j', async (text) => {
    expect(await statuses(text)).toBe('in in in')
  })

  it('keeps the line of each person in a wrapped line, and reports a name without an address', async () => {
    const { rows } = await paste(`To: Ana <${a}>; Di Dunn;\nBerg, Bo <${b}>`)

    expect(rows).toMatchObject([
      { line: 1, name: 'Ana' },
      { line: 2, name: 'Berg, Bo' },
      { line: 1, outcome: 'unusable', note: expect.stringContaining('Di Dunn') },
    ])
  })
})

describe.each([
  ['subscribers', {}],
  ['guests', guests],
])('pasted %s', (_kind, kind) => {
  it.each([
    [`Ana - ${a}\nBo - ${b} (unsubscribed in May)`, 'in ?'],
    [`Ana - ${a}\nBo - ${b} - asked to be removed`, 'in ?'],
    [`Ana - ${a}\nBo - ${b} - paid, but not coming this time`, 'in ?'],
    [`${a}\n${b} - asked to be removed`, 'in ?'],
    [`Ana - ${a}\nBo (asked to be removed) - ${b}`, 'in ?'],
    [`Ana - ${a}\nBo - unsubscribed - ${b}`, 'in out'],
    [`- Bo - ${b}\n  - asked to be removed\n- Cy - ${c}`, '? in'],
    [`Ana <${a}> (unsubscribed, by phone), Bo <${b}>`, 'out in'],
    [`Ana <${a}>, unsubscribed, Bo <${b}>`, 'out in'],
    [`Ana - ${a} or ${c} - unsubscribed\nBo - ${b}`, 'out out in'],
    [`Ana - ${a}\n\nUnsubscribed:\nBo - ${b}\n\nCy - ${c}`, 'in out out'],
    [`Ana - ${a}, ${c} - unsubscribed`, 'out out'],
    [`Ana (unsubscribed) ${a} / ${c}`, 'out out'],
    [`Ana <${a}>, ${b} (unsubscribed)`, 'in out'],
    [`Email: ${a}\nStatus: active\n\nEmail: ${b}\nStatus: unsubscribed`, 'in out'],
    [`Ana - ${a}\nBo - ${b} - dado de baja en mayo`, 'in ?'],
    [`Ana, ${a}\nBo (unsubscribed), ${b}\nCy, ${c}`, 'in out in'],
    [`${a}\n\nGus cancelled\n${b}\n\n${c}`, 'in ? in'],
    [`${a}\n\nGus (cancelled)\n${b}`, 'in ?'],
    [`People who asked to be removed:\n${a}\nActive:\n${b}`, '? in'],
    [`Status: unsubscribed\n${a}`, 'out'],
    [`${a}\nRSVP: declined\n${b}`, 'out in'],
    [`Unsubscribed:\n${a}\n\n2025\n${b}`, 'out out'],
    [`Abgemeldet\n${b}\nAktiv\n${a}`, 'out in'],
    [`Ana - ${a}\nDo not email:\nBo - ${b}`, 'in out'],
    [`Do not email:\nBo, ${b}`, 'out'],
    [`**Not going (2)**\n${b}\n${c}`, 'out out'],
    [`Unsubscribed:\nBo - ${b}\nDi\nCy - ${c}`, 'out out'],
    [`# Unsubscribed\n## 2024\n${b}\n## 2025\n${c}\n# Active\n${a}`, 'out out in'],
    [`Unsubscribed:\nTo: ${a}, ${b}`, 'out out'],
    [`Unsubscribed:\n2024:\n${b}\n2025:\n${c}\nActive:\n${a}`, 'out out in'],
    [`Ana: ${a}\nNo: ${b}\nNein: ${c}`, 'in ? ?'],
    [`Unsubscribed:\nMarch:\n${b}`, 'out'],
    [`Declined:\nGoing:\n${a}`, 'in'],
    [`Not coming\nAna - ${a}\nDi\nBo - ${b}`, 'out out'],
    [`${a}\n\nNote: these unsubscribed\n${b}`, 'in ?'],
    [`${a}\n\nUnsubscribed (told ${c}):\n${b}`, 'in out'],
    [`Declined: Ana <${a}>; Bo <${b}>\nCy <${c}>`, 'out out in'],
    [`Declined: Ana <${a}>;\nBo <${b}>\nAccepted: Cy <${c}>`, 'out out in'],
    [`Declined: ${a}, ${b}; Going: ${c}`, 'out out in'],
    [`Ana, ${a}\nUnsubscribed:\nBo, ${b}`, 'in out'],
    [`Name,Email\nAna,${a}\nBo,<${b}> (unsubscribed)`, 'in out'],
    [`${a}\n${b}\n\nNot going:\n${b}`, 'in out'],
    [`${b} - asked to be removed\n${b}`, '?'],
  ])('leave out who said no, also for a program, in %j', async (text, expected) => {
    expect([await statuses(text, { ...kind, ...form }), await statuses(text, kind)]).toEqual([expected, expected])
  })

  it.each([
    [`Ana - ${a}\nBo - ${b} - peruttu`, 'in ?', 'peruttu'],
    [`${a}\n${b} (no longer interested)`, 'in ?', 'no longer interested'],
    [`Ana - ${a}\n❌ Bo - ${b}`, 'in ?', '❌'],
    [`${a}\nFormer members\n${b}`, 'in in', 'Former members'],
    [`Do not email these, they left:\nAna, ${a}\nBo, ${b}`, '? ?', 'Do not email these, they left'],
    [`Ana - ${a}\n\nDi Dunn (no email)\nBo - ${b}`, 'in ?', 'Di Dunn (no email)'],
    [`Ana <${a}> (invited by ${c})\nBo <${b}>`, '? in', `invited by ${c}`],
    [`Crew: ${a}, ${b}\nCc: ${c}`, '? ? in', 'Crew'],
    [`${a}\nMaybe:\n${b}`, 'in unconfirmed', 'Maybe'],
    [`Ana - maybe - ${a}\nBo - ${b}`, 'unconfirmed in', 'maybe'],
    [`ana lima: ${a}\nCan’t be there: ${b}`, 'in ?', 'Can’t be there'],
    [`Members:\n${a}\n${b}`, 'in in', 'Members'],
    [`Ana - ${a} - +1 (555) 010-0100\nBo - ${b}`, 'in in', '+1 (555) 010-0100'],
    [`Ana - ${a} - 555-010-0100\nBo - ${b}`, 'in in', '555-010-0100'],
    [`Ana - ${a} - disabled access\nBo - ${b}`, '? in', 'disabled access'],
    [`Ana 555 0100 ${a}\n${b} 555 0101`, 'in in', '555 0100'],
  ])('wait only in a form, and give a program a remark, in %j', async (text, inForm, words) => {
    expect(await statuses(text, { ...kind, ...form })).toBe(inForm)
    expect(await statuses(text, kind)).toBe(inForm.replace(/\S+/g, 'in'))
    expect((await paste(text, kind)).said).toContainEqual(expect.stringContaining(`“${words}”`))
  })
})

it.each([
  [`Unsubscribed:\n${a}\n\nDi Dunn\n${b}`, 'out ?', 'out out'],
  [`Unsubscribed:\n${a}\n\nCurrent members\n${b}`, 'out ?', 'out in'],
  [`Name\tEmail\nAna\t${a}\nUnsubscribed\t\nBo\t${b}`, '? ?', 'in out'],
  [`${a}\n${b}\nBounced`, 'in ?', 'in in'],
  [`Ana\n${a}\nUnsubscribed\n\nBo\n${b}\nSubscribed\n\nCy\n${c}`, '? ? in', 'in out in'],
  [`Ana, ${a}\n  asked to be removed\nBo, ${b}`, '? in', 'in in'],
  [`Ana, ${a}\n(unsubscribed)\nBo, ${b}`, 'out in', 'in in'],
  [`${a}\nStatus: maybe\n${b}`, 'unconfirmed in', 'in in'],
  [`Ana - ${a}\n  vegan\n  unsubscribed\nBo - ${b}`, 'out in', 'in in'],
  [`Ana, ${a}\n  vegan\n  unsubscribed\nBo, ${b}`, 'out in', 'in in'],
  [`# Ana (${a})\nBo (${b}):`, 'in in', 'in in'],
  [`# Club\n## People who unsubscribed\n${a}`, '?', '?'],
  [`Our members, duplicates removed:\n${a}\nNotes:`, '?', 'in'],
  [`- [x] Ana ${a}\n- [ ] Bo ${b}\n☐ Cy ${c}`, '? ? ?', 'in in in'],
  [`#Unsubscribed\n${a}\n#Members\n${b}`, 'out ?', 'out in'],
  [`Email: ${a}\nNewsletter: no\n\nEmail: ${b}`, '? in', 'in in'],
  [`Crew (ask ${c}):\n${a}`, 'in', 'in in'],
  [`1. Ana, ${a}, not coming this time\n2. Bo, ${b}`, '? in', '? in'],
  [`Email,Notes\n${a},please remove from list\n${b},vegan`, '? in', 'in in'],
  [`Email,Anything else?\n${a},Please unsubscribe me\n${b},Thanks`, '? in', 'in in'],
  [`Email,Join our mailing list?\n${a},Yes\n${b},`, '? ?', '? in'],
  [`Email,Stay in touch\n${a},Sign me up\n${b},\n${c},Sign me up`, '? ? ?', '? in ?'],
  [`Name,Email\nAna,${a},no\nBo,${b}`, '? in', '? in'],
  [`Email,Remarks\n${a},vegan\n${b},`, '? in', '? in'],
])('asks in the form about words that make no one wait for a program, in %j', async (text, inForm, forProgram) => {
  expect([await statuses(text, form), await statuses(text)]).toEqual([inForm, forProgram])
})

it.each([
  `1. Ana Lima, ${a}\n2. Bo Berg, ${b}`,
  `Book club\n- Ana Lima, ${a}\n- Bo Berg, ${b}`,
  `# Book club\nMembers:\n1.\tAna Lima\t${a}\n2.\tBo Berg\t${b}`,
  `1.Ana Lima, ${a}\n2.Bo Berg, ${b}`,
  `a) Ana Lima, ${a}\nb) Bo Berg, ${b}`,
  `[1] Ana Lima ${a}\n(2) Bo Berg ${b}`,
  `#1 Ana Lima ${a}\n2 - Bo Berg ${b}`,
  `Guests: Ana Lima <${a}>, Bo Berg <${b}>`,
  `ana lima, ${a}\nbo berg, ${b}`,
])('keeps the names and asks nothing in %j', async (text) => {
  for (const options of [form, {}]) {
    const { rows, statusColumns } = await paste(text, options)

    expect(rows.flatMap(({ email, name }) => (email ? name.toLowerCase() : []))).toEqual(['ana lima', 'bo berg'])
    expect(statusColumns).toEqual([])
  }
})

it.each([
  [`To: Ana Lima; Bo Young; ${c}`, ''],
  [`To: Ana Lima, Bo Young, ${c}`, ''],
  [`Cc: 'Ana Lima'; 'Bo Young'; Chen, Cy <${c}>`, 'Chen, Cy'],
  [`To: Ana Lima, Bo Young, Cy Chen <${c}>`, 'Cy Chen'],
])('gives an address no other recipient’s name in %j', async (text, name) => {
  const { rows, said } = await paste(text, form)

  expect((await paste(text)).rows).toEqual(rows)
  expect(rows[0]).toMatchObject({ email: c, name })
  expect(said).toEqual([expect.stringContaining('Ana Lima'), expect.stringContaining('Bo Young')])
})

it('settles an unclear line only by an answer for its own group', async () => {
  const text = `${a}\nUnsubscribed\n${b}`
  const [above, below] = ['Above “Unsubscribed”', 'Below “Unsubscribed”']
  const answered = (...meanings: NonNullable<ImportOptions['meanings']>) => statuses(text, { ...form, meanings })

  expect((await paste(text, form)).statusColumns).toMatchObject([
    { column: 5, needsAnswerForEach: true, values: [{ value: above }, { value: below }] },
  ])
  expect(await answered({ column: 4, means: 'yes' }, { column: 5, means: 'yes' })).toBe('? ?')
  expect(await answered({ column: 5, value: above, means: 'no' }, { column: 5, value: below, means: 'yes' })).toBe(
    'out in',
  )
  expect(await answered({ column: 4, value: 'Unsubscribed', means: 'no' })).toBe('in out')
})

it('applies the form’s answer about a paragraph to that paragraph alone', async () => {
  const meanings: ImportOptions['meanings'] = [{ column: 4, value: 'Gus cancelled', means: 'no' }]

  expect(await statuses(`${a}\n\nGus cancelled\n${b}\n\n${c}`, { ...form, meanings })).toBe('in out in')
})

it('doesn’t say that it ignores an unclear line, and accepts answers about one that has become a heading', async () => {
  const table = `Name,Email\nAna,${a}\nUnsubscribed,\nBo,${b}`
  const meanings: ImportOptions['meanings'] = [
    { column: 4, value: 'Unsubscribed', means: 'no' },
    { column: 5, value: 'Above “Unsubscribed”', means: 'yes' },
  ]

  expect((await paste(table, form)).said).toEqual([expect.stringContaining('We leave out 2 people until')])
  expect(await statuses(table, { ...form, meanings })).toBe('in out')
})

it('reads a numbered list as a table if `meanings` name one of its cells', async () => {
  const meanings: ImportOptions['meanings'] = [
    { column: 3, means: 'yes' },
    { column: 4, value: 'gone', means: 'no' },
  ]

  expect(await statuses(`1. Ana, ${a}\n2. Bo, ${b}, tea, gone`, { ...form, meanings })).toBe('in out')
})

it('applies a program’s `meanings` to the guessed headings', async () => {
  const text = `${a}\n\nFormer members\n${b}\n\nCurrent members\n${c}`
  const table = `Name,Email\nAna,${a}\nDeleted User,\nBo,${b}`

  expect(await statuses(text, { meanings: [{ column: 4, value: 'Former members', means: 'no' }] })).toBe('in out in')
  expect(await statuses(`People who unsubscribed\n${a}`, { meanings: [{ column: 4, means: 'no' }] })).toBe('out')
  expect(await statuses(table, { meanings: [{ column: 4, means: 'yes' }] })).toBe('in in')
})

it('tells a program which heading leaves people out', async () => {
  const { said } = await paste(`${a}\nBounced\n${b}`)

  expect(said).toEqual([':2 We leave out the people below “Bounced”.'])
})

it('gives the form each person’s other words and cells, and keeps a program’s rows as they were', async () => {
  const table = `Id,Name,Email,Notes\n1001,Ana,${a},${'long '.repeat(30)}\n,Bo,${b},`

  expect((await paste(table, form)).rows.map(({ words }) => words)).toEqual([
    `${'long '.repeat(11)}long…, 1001`,
    undefined,
  ])
  expect((await paste(table)).rows[0]).not.toHaveProperty('words')
  expect(await paste(`Ana - ${a} - 555-010-0100`, form)).toMatchObject({
    rows: [{ words: '555-010-0100' }],
    problems: [{ isBesideAddress: true }],
  })
})

it('doesn’t repeat words that a row’s note quotes in full', async () => {
  const { rows } = await paste(`${a} (can’t make it)\n${b} (unsubscribed, by phone)`, form)

  expect(rows.map(({ note, words }) => [note, words])).toEqual([
    ['Marked “can’t make it”', undefined],
    ['Marked “unsubscribed”', 'unsubscribed, by phone'],
  ])
})

it('shows the last of many long cells too, and doesn’t ask about a column that numbers the rows', async () => {
  const answers = Array(7).fill('Meeting other people who lead teams, and hearing what they do')
  const { rows } = await paste(
    `Email,${'Topic,'.repeat(7)}Notes\n${a},"${answers.join('","')}",please take me off`,
    form,
  )

  expect(rows[0]?.words).toMatch(/please take me off$/)
  expect(await statuses(`1\tAna Lima\t${a}\n2\tBo Berg\t${b}`, form)).toBe('in in')
})

it('still reads a “maybe” after an address for a program', async () => {
  expect(await statuses(`Ana - ${a} - maybe\nInvited: Bo <${b}>`)).toBe('unconfirmed unconfirmed')
})

it('names the person beside words that it ignores', async () => {
  const { said } = await paste(`Ana - ${a} - 555-010-0100`, form)

  expect(said).toEqual([expect.stringContaining(`We ignored “555-010-0100” beside ${a}.`)])
})

it('takes decisions about words and headings', async () => {
  const text = `Ana - ${a} - VIP\nBo - ${b}\nAlumni:\nCy - ${c}`
  const meanings: ImportOptions['meanings'] = [
    { column: 3, value: 'VIP', means: 'yes' },
    { column: 4, means: 'no' },
  ]

  expect((await paste(text, form)).statusColumns).toMatchObject([{ column: 3 }, { column: 4, header: 'Heading' }])
  expect(await statuses(text, { ...form, meanings })).toBe('in in out')
  expect(await statuses(`Ana, ${a}\nAlumni:\nCy, ${c}`, { ...form, meanings: meanings.slice(1) })).toBe('in out')
})

it.each([
  `Ana, Lima, ${a}, ${c}\nBo, Berg, ${b}, ${a}`,
  `Name,Email,Invited by\nAna,${a},Cy <${c}>\nBo,${b},${a}`,
  `${a}, invited by ${c}\n${b}, invited by ${c}`,
  `Exported by ${c}\nName,Email\nAna,${a}\nBo,${b}`,
  `Exported by ${c}\nEmail\n${a}\n${b}`,
])('names the address that it doesn’t import in %j', async (text) => {
  const { rows, said } = await paste(text, form)

  expect(rows.map(({ email }) => email)).toEqual([a, b])
  expect(said).toEqual([expect.stringContaining(c)])
})

it('loses no address and no word, takes no one who opted out, and gives a program all others', async () => {
  const person = fc.record({
    shape: fc.constantFrom('@', 'N <@>', '"N" <@>', "'N' <@<mailto:@>>", 'N (@)', 'N - @', '@ (N)', 'Berg, N <@>'),
    after: fc.constantFrom('', '', ' (W)', ' - W', ' (unsubscribed)', ' - asked to be removed', ' (W, opted out)'),
  })
  const section = fc.record({
    heading: fc.constantFrom('W:\n', '## W\n', 'W:\nTo: ', 'Unsubscribed:\n', '## Not going (3)\n', 'W:\nDeclined: '),
    separator: fc.constantFrom(', ', '; ', ';\r\n ', '\n', '\n- ', '\n\n'),
    people: fc.array(person, { minLength: 1, maxLength: 5 }),
  })
  const options = fc.constantFrom<ImportOptions>({}, form, guests, { ...guests, ...form })

  const property = fc.property(fc.array(section, { minLength: 1, maxLength: 3 }), options, async (all, chosen) => {
    let count = 0
    const optedOut: string[] = []
    let outerHeading = ''
    const sections = all.map(({ heading, separator, people }) => {
      if (heading.startsWith('#')) outerHeading = heading
      const written = people.map(({ shape, after }, at) => {
        const address = `p${count++}@example.org`
        const hasLabel = heading.includes('Declined') && (at === 0 || /[,;]/.test(separator))
        if (hasLabel || /unsub|not going|removed|opted/i.test(outerHeading + heading + after)) optedOut.push(address)
        return shape.replaceAll('@', address).replace('N', `Zq${'x'.repeat(count)}n`) + after
      })
      return heading + written.join(separator)
    })
    const everyone = count
    const text = sections.join('\n').replace(/W/g, () => `zq${'x'.repeat(count++)}w`)

    const { rows, problems, statusColumns } = await paste(text, chosen)
    const shown = JSON.stringify([rows, problems, statusColumns])
    const taken = (await entriesOf(text, chosen)).filter(({ status }) => status === 'yes').map(({ email }) => email)
    expect(text.match(/p\d+@example\.org|zqx*[nw]/gi)?.filter((word) => !shown.includes(word))).toEqual([])
    expect(taken.filter((email) => optedOut.includes(email))).toEqual([])
    if (!chosen.askAboutWords) expect(taken).toHaveLength(everyone - optedOut.length)
  })
  await fc.assert(property, { seed: 1, numRuns: 200 })
})
