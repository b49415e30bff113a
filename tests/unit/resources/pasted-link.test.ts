import { describe, expect, it } from 'vitest'
import { returnPathWith, sharedTextOf } from '#app/(site)/suggest/shared-link'
import { returnPath } from '#domains/people/person/schema'
import { describeLink } from '#domains/resources/suggestions/rules-link-of-notes'
import { parsePastedLink } from '#domains/resources/suggestions/rules-pasted-link'

const url = 'https://example.org/a'

describe('a pasted text', () => {
  it.each([
    [url, ''],
    [` ${url}.\n`, ''],
    [`<${url}>`, ''],
    [`“${url}”`, ''],
    ['example.org/a', ''],
    [`${url}?utm_source=x`, ''],
    [`Worth a read ${url}`, 'Worth a read'],
    [`Retries: ${url}.`, 'Retries'],
    [`"Retries" - ${url}`, 'Retries'],
    [`„Retries“ (${url}).`, 'Retries'],
    [`“Don’t retry” ${url}`, 'Don’t retry'],
    [`"Retries ${url}"`, 'Retries'],
    [`[Retries](${url})`, 'Retries'],
    [`[${url}](${url})`, ''],
    [`Retries (2nd edition) ${url}`, 'Retries (2nd edition)'],
    [`Retries\r\nA long summary.\r\n\r\n${url}\r\nSent from my phone`, 'Retries'],
    [`${url} – Retries`, 'Retries'],
    [`.NET at Example.com: Retries ${url}`, '.NET at Example.com: Retries'],
    [`Retries ${url} https://example.org/b`, 'Retries'],
    [`「分散システム」${url}。`, '分散システム'],
    [`分散システム（${url}）`, '分散システム'],
    ['分散　ｈｔｔｐｓ：／／ｅｘａｍｐｌｅ．ｏｒｇ／ａ', '分散'],
    [`مقال مفيد، ${url}`, 'مقال مفيد'],
  ])('%j has the link, and the title %j', (pasted, title) => {
    expect(parsePastedLink(pasted)).toEqual({ url, title })
  })

  it.each(['https://example.org/wiki/Tea,_Inc.', 'https://example.org/Raft_(algorithm)', 'https://example.org/?a[]'])(
    'keeps all of %s',
    (whole) => expect(parsePastedLink(whole)).toEqual({ url: whole, title: '' }),
  )

  it.each(['', 'Node.js in practice', 'ana@example.org', 'https://', 'javascript:alert(1)', '-'.repeat(100_000)])(
    'has no link in case %#',
    (pasted) => expect(parsePastedLink(pasted)).toBeNull(),
  )
})

describe('a shared link', () => {
  const afterSignIn = (shared: Record<string, unknown>) => {
    const path = returnPath.parse(returnPathWith(sharedTextOf(shared))) ?? ''
    return parsePastedLink(sharedTextOf(Object.fromEntries(new URL(path, url).searchParams)))
  }

  it.each([
    { title: 'Retries', text: url },
    { text: `Retries ${url}` },
    { title: 'Retries', text: 'See also https://example.org/b', url },
  ])('survives signing in, as %j', (shared) => expect(afterSignIn(shared)).toEqual({ url, title: 'Retries' }))

  it('survives signing in if it is long, without a title that does not fit', () => {
    const long = `${url}/${'b'.repeat(450)}`
    expect(afterSignIn({ title: '分'.repeat(100), text: long })).toEqual({ url: long, title: '' })
  })
})

it.each([
  ['Budgets', 'Budgets', 'Budgets', ''],
  ['Budgets', '(Budgets).', 'Budgets', ''],
  ['Budgets', 'Budgets has the graphs.', 'Budgets', 'Budgets has the graphs.'],
  ['Budgets', 'Budgets: has the graphs.', 'Budgets', 'has the graphs.'],
  ['Budgets', 'Budgets – The graphs.', 'Budgets', 'The graphs.'],
  ['Budgets', 'A long paragraph that is cut before…', 'Budgets', ''],
  ['Budgets', 'We argued. Budgets has the graphs. Then we ate.', 'Budgets', 'Budgets has the graphs.'],
  [url, `It has graphs. ${url}`, '', 'It has graphs.'],
  ['here', 'The graphs are here.', '', 'The graphs are here.'],
  ['[1]', 'It has graphs [1]', '', 'It has graphs [1]'],
  [url, `Good graphs: ${url}`, '', 'Good graphs'],
  [url, `Good graphs (${url}).`, '', 'Good graphs.'],
])('describes the link %j in the words %j', (label, said, title, line) => {
  expect(describeLink({ label, said })).toEqual({ title, line })
})
