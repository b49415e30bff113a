import { expect, it } from 'vitest'
import { readFiles } from '#tests/support/text/imports'

const sample = '```yaml\n---\ntitle: Yours\ndate: 2019-01-01\n---\n```'

it.each([
  sample,
  sample.replaceAll('`', '~'),
  sample.replace(/^/gm, '> '),
  `- Copy this\n${sample.replace(/^/gm, '  ')}`,
  '```\n## Meeting 2019-01-01\n```',
])('takes no event from %j', async (code) => {
  const text = `# Kettle Club\n\nOur site.\n\n## Events\n\n${code}\n`
  for (const name of ['README.md', 'help.md']) expect((await readFiles({ [name]: text })).all('event')).toEqual([])
})

it('takes no days for a folder from samples', async () => {
  const files = [...'abcdef'].map((name, at) => [
    `help/${name}.md`,
    `# ${name}\n\n${sample.replace('01-01', `03-1${at}`)}`,
  ])
  expect((await readFiles(Object.fromEntries(files))).all('event')).toEqual([])
})

it('takes the date below a sample', async () => {
  const { all } = await readFiles({ 'tea.md': `# Tea\n\n${sample}\n\nDate: 2024-03-02` })
  expect(all('event')).toMatchObject([{ date: '2024-03-02' }])
})
