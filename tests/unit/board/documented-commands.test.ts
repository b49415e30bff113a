import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { commandBoard } from '#domains/board/api'
import { boardCommand } from '#domains/board/model/schema'
import { accessTo } from '#domains/board/rules/access'
import { parse } from '#lib/http/handler/parse-with-schema'
import { newId } from '#lib/ids'
import { servedDocument } from '#tests/unit/http/served-document'

const types = boardCommand.options.map(({ shape }) => shape.type.value)

it('lists every command once in docs/api.md, with who may send it', () => {
  const sections = readFileSync('docs/api.md', 'utf8').split(/^## /m)
  const boards = sections.find((text) => text.startsWith('Boards')) ?? ''
  const [_header, _rule, ...rows] = boards.split('\n').filter((line) => line.startsWith('|'))
  const documented = rows.flatMap((row) => {
    const [, who, , commands = ''] = row.split('|').map((cell) => cell.trim())
    return commands.split(', ').map((command) => `${command}: ${who}`)
  })

  const senders = { participants: 'participants', table: 'tables', moderators: 'moderators' }
  expect(documented.toSorted()).toEqual(types.map((type) => `\`${type}\`: ${senders[accessTo(type).by]}`).toSorted())
})

it('refuses an unknown command with the address of a document that has them all', async () => {
  expect(parse(boardCommand, { id: newId(), type: 'start-timebox' })).toMatchObject({
    failure: { kind: 'invalid', code: 'invalid', fields: { type: [expect.stringContaining('/api/openapi.json')] } },
  })

  const described = JSON.stringify((await servedDocument()).paths[commandBoard.path])
  expect(types.filter((type) => !described.includes(`"const":"${type}"`))).toEqual([])
})
